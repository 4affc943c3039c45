/** Protocols with one node that runs an action on its input. */

import { type AnyStateMachine, assign, createMachine } from 'xstate'
import { protocol, type Role } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { check } from '../../../../../server/engine/checker/check.js'

// biome-ignore lint/suspicious/noExplicitAny: the actions of these tests get all kinds of contexts
export type Any = any
export type Plain = (args: Any, params: Any) => unknown

/** The machine counts the events `ping` in `pings`. Its action is called `act`. */
export const doing = (act: Plain | undefined, context: object = {}, params?: unknown): AnyStateMachine =>
  createMachine(
    {
      context: { pings: 0, ...context },
      on: {
        go: { actions: { type: 'act', params: () => params as Any } },
        ping: { actions: assign({ pings: ({ context }) => context.pings + 1 }) },
      },
    },
    { actions: act ? { act } : {} },
  )

/** Checks that the node never gets a `ping`. */
export const checked = (machine: AnyStateMachine, role: Partial<Role> = {}) =>
  check(
    protocol({
      name: 'Doing',
      nodes: { p: { machine, ...role } },
      inputs: { p: [{ event: { type: 'go' }, max: 1 }] },
      properties: ({ always }) => ({ quiet: always(({ p: [one] }) => one.context.pings === 0) }),
    }),
    { threads: 1 },
  )

export const skippedBy = ({ assumed }: Pick<CheckReport, 'assumed'>): string[] =>
  assumed!.flatMap((each) => (each.kind === 'skippedActions' ? each.names : []))

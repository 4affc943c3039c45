/** Endless protocols whose surprise only a random hunt finds, and only after some legs. As a thread, it runs such legs. */
import { isMainThread, workerData } from 'node:worker_threads'
import { assign } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { servePool } from '../../../../server/common/threads/pool.js'
import { serveBatches } from '../../../../server/strategies/bugFinding/threads/serveBatches.js'
import { events, node } from '../../../trap.js'

export type Surprise = 'violation' | 'error'

type Context = { readonly steps: number; readonly hash: number }

export function scrambler(surprise: Surprise): Protocol {
  const isUnlucky = ({ steps, hash }: Context) => steps > 40 && hash % 20_011 === 7
  const mixing = (key: number) => ({
    actions: assign(({ context }: { context: Context }) => {
      if (surprise === 'error' && isUnlucky(context)) throw new Error('unlucky')
      return { steps: context.steps + 1, hash: (context.hash * 31 + key) % 1_000_003 }
    }),
  })
  const running = {
    on: { a: mixing(1), b: mixing(2) },
    after: { 10: { ...mixing(3), target: 'running', reenter: true } },
  }
  return protocol({
    name: 'Scrambler',
    nodes: { a: node({ context: { steps: 0, hash: 1 }, initial: 'running', states: { running } } as never) },
    inputs: { a: events('unbounded', 'a', 'b') },
    properties: ({ always }) => ({ lucky: always(({ a: [a] }) => surprise === 'error' || !isUnlucky(a.context)) }),
  }) as unknown as Protocol
}

if (!isMainThread) servePool(async () => serveBatches(scrambler(workerData)))

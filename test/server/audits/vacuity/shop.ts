/** A small protocol, and the lines in which its verdicts say what they have not tested. */
import assert from 'node:assert/strict'
import { createMachine } from 'xstate'
import { type PropertyKinds, protocol, send } from '../../../../protocols/model/index.js'
import { briefReportText } from '../../../../server/common/text/briefReport.js'
import { plain } from '../../../../server/common/text/style.js'
import { check } from '../../../../server/engine/checker/index.js'
import type { AnyView } from '../../../oracles/reference/view.js'

export const machine = createMachine({
  initial: 'idle',
  states: { idle: { on: { pay: 'paying' } }, paying: { after: { 10: 'paid' } }, paid: {} },
})

export const pay = [{ event: { type: 'pay' }, max: 1 }]

export type Kinds = PropertyKinds<AnyView>

/** The lines of the verdicts, as the terminal shows them. */
export async function linesOf(definition: object): Promise<string[]> {
  const shop = { name: 'Shop', nodes: { buyer: { machine } }, inputs: { buyer: pay }, ...definition }
  const report = await check(protocol(shop as never))
  assert.notEqual(report.verdict, 'violated')
  return briefReportText(report, { style: plain, width: 300 })
    .split('\n')
    .filter((line) => /^[✓?]/.test(line))
}

export const lineOf = async (predicate: (state: AnyView) => boolean, more = {}) =>
  (await linesOf({ properties: ({ always }: Kinds) => ({ safe: always(predicate) }), ...more }))[0]

/** Why the verdict is `unknown`; empty if it is not. */
export async function untriedIn(more: object): Promise<string> {
  const properties = ({ always }: Kinds) => ({ safe: always(isUp) })
  const report = await check(protocol({ name: 'Shop', inputs: { buyer: pay }, properties, ...more } as never))
  return report.verdict === 'unknown' ? Object.values<{ text: string }>(report.properties)[0].text : ''
}

export const vacuous = '? “safe” is vacuous · Shop · '

export const greeter = createMachine({ entry: send('buyer1', { type: 'pay' }) as never })

export const isUp = ({ buyer }: AnyView) => buyer[0].up

export const invoking = (invoke: object, more = {}) => ({
  nodes: { buyer: { machine: createMachine({ invoke: { id: 'job', ...invoke }, on: { pay: {} }, ...more } as never) } },
})

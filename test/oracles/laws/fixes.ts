/** Law 2 for the check after an edit: an old bug changes no verdict, and no evidence is claimed against a bug that is still there. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'

import { thresholds } from '../../../server/engine/checker/attempts/thresholds.js'
import { type CheckOptions, checkWith } from '../../../server/engine/checker/index.js'
import { holdingPatches, inTask } from '../../../server/engine/confinement/index.js'
import { adapted, breakFrom } from '../../../server/tools/explorer/index.js'
import { replay } from '../../../server/tools/replay/index.js'
import { withAdvice } from '../../server/audits/advice/withAdvice.js'
import { stepsOf } from './counterexamples.js'
import { electionSpec } from './random/drawElections.js'
import { protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { assertSameVerdicts, checked, type Law, limits, unlessRefused } from './support/law.js'
import { aimedAt, watched } from './support/probes.js'

/** Even a small protocol then meets the sample and the ladder. */
const tiny = { ...thresholds, first: 2, few: 4, portion: 300 }

/** Checks a protocol as the editor does after `faulty` has given the report. */
function checkAfter(faulty: Protocol, { properties }: CheckReport, edited: Protocol, options: CheckOptions) {
  const bugs = Object.entries(properties).flatMap(([name, { trace }]) =>
    trace?.purpose === 'violation' ? [[name, { protocol: faulty, trace }] as const] : [],
  )
  return unlessRefused(() => checkWith({ edited: new Map(bugs), thresholds: tiny }, edited, { ...limits, ...options }))
}

/** The edit: the first role loses a rule. */
function withoutRule(spec: ProtocolSpec, choice: number): ProtocolSpec {
  const [{ machine, ...role }, ...others] = spec.roles
  const rules = machine.rules.filter((_, index) => index !== choice % machine.rules.length)
  return { ...spec, roles: [{ ...role, machine: { ...machine, rules } }, ...others] }
}

/** @returns the number of rungs */
async function assertBoundsHold(protocol: Protocol, { properties }: CheckReport): Promise<number> {
  const rungs = Object.entries(properties).flatMap(([name, { hints = [] }]) =>
    hints.flatMap((hint) => (hint.kind === 'tried' && hint.triedBound ? { name, code: hint.code } : [])),
  )
  for (const { name, code } of rungs) {
    const plain = await checked(withAdvice(protocol, code), { only: [name], reductions: 'none', states: 3000 })
    assert.notEqual(plain?.properties[name].verdict, 'violated', `"${name}" with ${code}`)
  }
  return rungs.length
}

async function assertStillThere(faulty: Protocol, bug: CheckReport): Promise<void> {
  const again = await checkAfter(faulty, bug, faulty, { states: 3 })
  if (!again) return
  for (const { text } of again.fixes ?? []) assert.fail(`Nothing was edited, but ${text}`)
  for (const [name, { trace }] of Object.entries(bug.properties)) {
    if (trace?.purpose !== 'violation' || !(name in faulty.properties)) continue
    const { verdict, hints = [] } = again.properties[name]
    assert.ok(
      !hints.some((hint) => hint.kind === 'tried' && hint.triedBound?.includesBug),
      `A bound includes "${name}".`,
    )
    // A random search has the declared tick, stays inside the bound, and judges the runs of no reduction.
    const isPlain = trace.loop === undefined && !trace.trap && !trace.tick && !faulty.within && !faulty.growing
    if (isPlain) assert.equal(verdict, 'violated', `The old counterexample of "${name}" is lost.`)
  }
}

/** Without an edit, a held run does not change. From any of its steps, the adversary does not deny its violation. */
async function assertHeld(faulty: Protocol, { properties }: CheckReport, choice: number): Promise<void> {
  const [trace] = Object.values(properties).flatMap(({ trace }) => (trace?.purpose === 'violation' ? trace : []))
  if (!trace || trace.part || trace.tick) return
  const { walk, changed } = await holdingPatches(() => inTask(() => adapted(faulty, trace)))
  assert.equal(changed, undefined, `Nothing was edited, but the run of "${trace.property}" has changed.`)
  if (!(trace.property in faulty.properties) || trace.steps.length === 0) return
  const moment = walk.pathTo()[choice % trace.steps.length]
  walk.goTo(moment)
  const attack = await unlessRefused(() => holdingPatches(() => breakFrom(walk, new AbortController().signal)))
  assert.doesNotMatch(attack?.text ?? '', /^No run from here/)
  assert.equal(walk.at, moment)
  if (!attack?.found) return
  while (walk.redo());
  assert.equal(walk.pathTo().length - 1, attack.found.steps.length)
}

export const fixes: Law = {
  protocols: fc.oneof({ weight: 3, arbitrary: protocolSpec }, { weight: 1, arbitrary: electionSpec }),
  async verify({ spec: drawn, choice }) {
    const { protocol: probe, seen } = watched({ ...drawn, properties: [] })
    if (!(await checked(probe, { reductions: 'none' }))) return undefined
    // One invariant fails late, and one never does, so that the ladder climbs.
    const aimed = [aimedAt('always', [...seen].slice(-1)), aimedAt('always', [])]
    const spec = { ...drawn, properties: [...drawn.properties, ...aimed] }
    const [faulty, edited] = [spec, withoutRule(spec, choice)].map((each) => protocolOf(each))
    const bug = await checked(faulty, { reductions: 'none' })
    if (!bug) return undefined
    await assertStillThere(faulty, bug)
    await assertHeld(faulty, bug, choice)
    const plain = await checked(edited, { reductions: 'none' })
    const isNamed = choice % 3 === 0
    const report = isNamed
      ? await unlessRefused(() => checkWith({ thresholds: tiny }, edited, { ...limits, fixes: faulty }))
      : await checkAfter(faulty, bug, edited, {})
    if (!plain || !report) return undefined
    assertSameVerdicts(plain, report, 'an earlier bug')
    for (const { property, after, isGone, before } of report.fixes ?? []) {
      if (!isGone || before.loop !== undefined || before.trap) continue
      const replayed = await unlessRefused(() => replay(edited, stepsOf(after), { tick: after.tick }))
      assert.notEqual(replayed?.properties[property]?.verdict, 'violated', `"${property}" is not gone.`)
    }
    if ((await assertBoundsHold(edited, report)) > 0) return 'a bound'
    return report.fixes ? 'a fix' : 'verdicts'
  },
}

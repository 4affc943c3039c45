/** Chooses the steps of a long counterexample that fit on one screen. The others are folded, but not called needless. */
import { actsOn } from '../../../common/report/trace/actions.js'
import { keyOfChange } from '../../../common/report/trace/changes.js'
import { isAlwaysShown, isNeedless } from '../../../common/report/trace/shownSteps.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { mergedTicks } from '../../../common/wording/trace/mergedTicks.js'
import { evidenceOf } from '../../../common/wording/trace/notes/evidence.js'

/** A trace with no more rows than `whole` is not abridged. A fold is a row, too. */
const maxRows = { whole: 28, abridged: 15, withPicture: 10 }
const maxRareWrites = 2

/** @param distances by the number of a step that has written or carried a deciding value: how far it is from the verdict */
export function abridged(trace: Trace, distances: ReadonlyMap<number, number>): Trace {
  const { steps } = trace
  if (mergedTicks(trace).filter(({ step }) => !isNeedless(step)).length <= maxRows.whole) return trace
  const shown = new Set(namedSteps(trace))
  const rowsWith = (step: number) => {
    const all = new Set([0, ...shown, step])
    return (
      all.size + [...all].filter((each) => each < steps.length && (!all.has(each + 1) || each === trace.loop)).length
    )
  }
  const room = trace.initial.picture ? maxRows.withPicture : maxRows.abridged
  const nearestFirst = [...distances].sort((a, b) => a[1] - b[1] || b[0] - a[0]).map(([step]) => step)
  for (const step of [...nearestFirst, ...rareWrites(trace), ...turns(trace)])
    if (!isNeedless(steps[step - 1]) && rowsWith(step) <= room) shown.add(step)
  // Folding a single step saves no room.
  const between = [0, ...shown]
    .filter((step) => shown.has(step + 2) || step + 1 === steps.length)
    .map((step) => step + 1)
  return { ...trace, shown: [...new Set([...shown, ...between])].sort((a, b) => a - b) }
}

/** The faults, the violating step, and whatever the reason and the line of causes name. */
function namedSteps(trace: Trace): number[] {
  const { steps, loop, reasonSteps = [], blame, rules = [] } = trace
  const { sentIn, takenIn } = evidenceOf(trace)
  const own = [
    ...reasonSteps,
    ...rules.map(({ step }) => step),
    ...(blame?.steps ?? []),
    ...(loop === undefined ? [steps.length] : []),
  ]
  const always = steps.flatMap((step, index) => {
    const isNamedInput = step.action.type === 'input' && blame?.inputs !== undefined && !isNeedless(step)
    return isAlwaysShown(step) || isNamedInput ? index + 1 : []
  })
  const messages = [trace.initial, ...steps].flatMap(({ sent }) =>
    sent.filter((each) => each.stuck || each.judged || each.lateFor),
  )
  const senders = [...own, ...always].flatMap((step) => sentIn.get(Object(steps[step - 1]?.action).message) ?? [])
  const ends = messages.flatMap(({ id }) => [sentIn.get(id)!, takenIn.get(id) ?? 0])
  return [...own, ...always, ...senders, ...ends].filter((step) => step > 0)
}

/** The steps that write a key which decides a condition on the way, unless that keeps changing. The latest come first. */
function rareWrites({ steps }: Trace): number[] {
  const writes = steps.flatMap(({ changes }, index) =>
    Object.entries(changes).flatMap(([node, own]) =>
      own.flatMap((change) => (change.decides ? { key: `${node} ${keyOfChange(change)}`, step: index + 1 } : [])),
    ),
  )
  const rare = [...Map.groupBy(writes, ({ key }) => key).values()].filter(({ length }) => length <= maxRareWrites)
  return rare.flatMap((own) => own.map(({ step }) => step)).sort((a, b) => b - a)
}

/** The inputs, and then the steps in which a node last enters each of its states, the rarest first. */
function turns({ steps }: Trace): number[] {
  const inputs = steps.flatMap(({ action }, index) => (action.type === 'input' ? index + 1 : []))
  const lastOfKind = new Map<string, number>()
  for (const [index, { action, changes }] of steps.entries()) {
    const node = actsOn(action)
    const change = node && changes[node]?.find(({ path }) => path === 'value')
    if (change) lastOfKind.set(JSON.stringify([node, change.after]), index + 1)
  }
  const counts = (step: number) =>
    steps.filter(({ transitions }) => `${transitions}` === `${steps[step - 1].transitions}`).length
  return [...inputs.reverse(), ...[...lastOfKind.values()].sort((a, b) => counts(a) - counts(b) || b - a)]
}

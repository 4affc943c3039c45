/** The index of machines as text, for comparisons. */
import assert from 'node:assert/strict'
import type { Effect, Guard, Machine } from '../../../../../server/runtime/language/machines/machine.js'
import type { MachineIndex } from '../../../../../server/runtime/language/machines/machineIndex.js'
import type { Place } from '../../../../../server/runtime/language/machines/reading/place.js'

export const machineNamed = ({ machines }: MachineIndex, name: string): Machine => {
  const found = machines.find(({ variable }) => variable?.name === name)
  assert.ok(found, `no machine ${name}`)
  return found
}

const guardText = (guard: Guard | undefined): string => {
  if (!guard) return ''
  if (guard.kind === 'named') return guard.use.name.name
  return 'guards' in guard ? `${guard.kind}(${guard.guards.map(guardText).join(', ')})` : guard.kind
}

export const effectText = (effect: Effect): string => {
  if (effect.kind === 'named') return effect.use.name.name
  if (effect.kind === 'other') return effect.creator
  if (effect.kind === 'enqueue') return `enqueue(${effect.effects.map(effectText).join(', ')})`
  if (effect.kind !== 'send-message') return effect.kind
  return `${effect.how}(${effect.messages.map(({ type }) => type.name).join(' | ')}${effect.complete ? '' : '?'})`
}

/** States of a machine, one on each line, with their transitions on the lines below. */
export function outline({ states }: Machine): string {
  return states
    .flatMap((state) => {
      const { path, type, initial, tags, entry, exit } = state
      const words = [
        path.join('.') || '(root)',
        type,
        ...(initial ? [`initial ${initial.state?.path.join('.') ?? (initial.missing ? 'MISSING' : 'unknown')}`] : []),
        ...(tags.length > 0 ? [`tags ${tags.map(({ name }) => name).join(' ')}`] : []),
        ...(entry.length > 0 ? [`entry ${entry.map(effectText).join(' ')}`] : []),
        ...(exit.length > 0 ? [`exit ${exit.map(effectText).join(' ')}`] : []),
      ]
      return [
        words.join(' '),
        ...state.transitions.map(({ trigger, guard, targets, actions, reenter }) => {
          const on =
            trigger.kind === 'event'
              ? trigger.type.name
              : trigger.kind === 'after'
                ? `after ${trigger.delay.name}`
                : trigger.kind === 'actor'
                  ? trigger.of
                  : trigger.kind
          const to = targets.map((target) => target.state?.path.join('.') ?? (target.missing ? 'MISSING' : 'unknown'))
          const parts = [
            ...(guard ? [`[${guardText(guard)}]`] : []),
            ...(to.length > 0 ? [`→ ${to.join(', ')}`] : []),
            ...(actions.length > 0 ? [`/ ${actions.map(effectText).join(' ')}`] : []),
            ...(reenter ? ['reenter'] : []),
          ]
          return `  ${[on, ...parts].join(' ')}`
        }),
      ]
    })
    .join('\n')
}

/** All places in an index, at any depth. */
export function placesIn(index: MachineIndex): Place[] {
  const places: Place[] = []
  const seen = new Set<object>()
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null || seen.has(value)) return
    seen.add(value)
    if ('start' in value && 'end' in value && 'source' in value) places.push(value as Place)
    if (value instanceof Map) for (const each of value.values()) visit(each)
    for (const [key, each] of Object.entries(value)) if (key !== 'node' && key !== 'files') visit(each)
  }
  visit(index)
  return places
}

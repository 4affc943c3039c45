/**
 * Refuses a property that compares values by a text that has lost their content. `JSON.stringify` gives `{}` for every
 * Set and Map, and `String` gives `[object Object]` for every object, so such texts are always equal.
 *
 * The property runs twice on some states: once with the same mark in each such text, and once with different marks.
 * Only a property that compares those texts can tell the difference. It may print them, or parse them again.
 */
import { isDeepStrictEqual } from 'node:util'
import { withCleanup } from '../../protocols/model/cleanups.js'
import type { Protocol } from '../../protocols/model/index.js'
import { propertyError } from '../../protocols/model/refusal.js'
import { unlessThrown } from '../common/util/errors.js'
import type { Audit } from '../engine/checker/audit.js'
import { writesOutside } from '../engine/code/effects/reader.js'
import type { AnyFunction } from '../engine/code/functions.js'
import { pure, swap, tryBriefly } from '../engine/confinement/index.js'
import { propertiesOf } from '../engine/properties/index.js'
import { functionsOf } from '../engine/traces/index.js'
import { sampleStates } from './vacuity/watchReads.js'

const losses = {
  json: '`JSON.stringify` gives "{}" for every Set and Map',
  string: 'every object becomes a text such as "[object Object]"',
}

type Loss = keyof typeof losses

export function lostText(protocol: Protocol): Audit {
  const found = new Map<string, Loss>()
  return {
    *examine({ model }, { properties }) {
      let states: object[] | undefined
      for (const [name, property] of propertiesOf(protocol)) {
        if (found.has(name) || !properties[name] || properties[name].trace) continue
        const compared = 'value' in property || 'values' in property
        for (const [, read] of functionsOf(property)) {
          const loss = pure(() => tryBriefly(() => lossComparedBy(read, (states ??= sampleStates(model)), compared)))
          if (loss) found.set(name, loss)
        }
        yield
      }
    },
    conclude(report) {
      // A counterexample or a witness is real whatever else is wrong.
      for (const [name, loss] of found)
        if (report.properties[name] && !report.properties[name].trace)
          throw propertyError(
            name,
            ` compares values as text, but ${losses[loss]}, whatever it holds. Compare the values with \`isDeepStrictEqual\` of node:util.`,
          )
      return report
    },
  }
}

/** @param isCompared does the check compare the function's results? Otherwise it only tests them. */
function lossComparedBy(read: AnyFunction, states: readonly object[], isCompared: boolean): Loss | undefined {
  // A function that writes would remember states that no run has.
  if (writesOutside(read)) return undefined
  let loss: Loss | undefined
  let marks = 0
  let increment = 0
  const restore = markLosses((kind) => {
    loss = kind
    return (marks += increment)
  })
  const differsAt = (state: object, index: number): boolean => {
    const resultWith = (step: number): unknown => {
      ;[marks, increment] = [0, step]
      // A property of steps gets two states and an action.
      const result = unlessThrown(() => [
        Reflect.apply(read, undefined, [state, states[index + 1] ?? state, { type: 'timer' }]),
      ])
      return isCompared ? result : result?.map(Boolean)
    }
    loss = undefined
    const alike = resultWith(0)
    return loss !== undefined && !isDeepStrictEqual(alike, resultWith(1))
  }
  return withCleanup(() => states.some(differsAt), restore) ? loss : undefined
}

/** Puts a mark into each text that lacks the content of its value. @returns a function that ends this */
function markLosses(markFor: (loss: Loss) => number): () => void {
  const [{ stringify }, { toString: tagOf }] = [JSON, Object.prototype]
  const hasItems = (value: unknown) => (value instanceof Set || value instanceof Map) && value.size > 0
  const markedJson = (value: unknown, replacer?: AnyFunction, space?: string): string => {
    if (Array.isArray(replacer)) return stringify(value, replacer, space)
    function marking(this: unknown, key: string, part: unknown): unknown {
      const replaced = typeof replacer === 'function' ? Reflect.apply(replacer, this, [key, part]) : part
      return hasItems(replaced) ? { mark: markFor('json') } : replaced
    }
    return stringify(value, marking, space)
  }
  function markedTag(this: object): string {
    const hasContent = hasItems(this) || Object.keys(this).length > 0
    return tagOf.call(this) + (hasContent ? markFor('string') : '')
  }
  // `Object.prototype.toString.call(value)` asks for the type, which is not lost.
  const asking = { call: (value: unknown) => tagOf.call(value), apply: (value: unknown) => tagOf.call(value) }
  const restorers = [
    swap(JSON, 'stringify', markedJson),
    swap(Object.prototype, 'toString', Object.assign(markedTag, asking)),
  ]
  return () => {
    for (const restore of restorers) restore()
  }
}

/** Tests whether a step of a machine is the same for all larger values of some keys of its context. */
import type { LocalEvent, Model } from '../../../semantics/index.js'
import { type Assignment, type AuthorFunction, dependent, MaskedStep, passes } from './blindfold.js'
import { alwaysGrows } from './growingSource.js'

/**
 * Does the step do the same whatever the size of some keys is, apart from making them larger?
 *
 * @param local local state before the step
 * @param keys keys of its context whose values grow
 */
export const isIndependent = (model: Model, local: number, event: LocalEvent, keys: ReadonlySet<string>): boolean =>
  passes(model, local, event, (scope) => new SizeMask(scope, event.event, { keys }))

/** Only functions that make a hidden key larger may read it. */
class SizeMask extends MaskedStep {
  protected override assigned(assignment: Assignment, context: object): object {
    const { keys } = this.hidden
    const plain = { ...this.given(context), context }
    if (typeof assignment === 'function') {
      const isGrowing = [...keys].some((key) => alwaysGrows(assignment, key))
      const parts = assignment(isGrowing ? plain : this.given(context), undefined) as object
      if (Object.keys(parts).some((key) => keys.has(key) && !alwaysGrows(assignment, key))) throw dependent
      if (isGrowing && [...keys].some((key) => !(key in parts) && mentions(assignment, key))) throw dependent
      return { ...context, ...parts }
    }
    const parts = Object.entries(assignment).map(([key, value]) => {
      if (keys.has(key)) {
        if (typeof value !== 'function' || !alwaysGrows(value as never, key)) throw dependent
        return [key, value(plain, undefined)]
      }
      return [key, typeof value === 'function' ? value(this.given(context), undefined) : value]
    })
    return { ...context, ...Object.fromEntries(parts) }
  }
}

const mentions = (author: AuthorFunction, key: string): boolean => author.toString().includes(key)

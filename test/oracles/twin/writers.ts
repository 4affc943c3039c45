/** Ways to change a value that show no error if it is frozen, and ways to copy it with the usual libraries. */
import { createRequire } from 'node:module'
import * as toolkit from 'es-toolkit'
import * as compat from 'es-toolkit/compat'
import { enableMapSet, produce } from 'immer'

const require = createRequire(import.meta.url)
const lodash = require('lodash')
const lodashMerge = require('lodash/merge')
const ramda = require('ramda')

enableMapSet()

class Tally {
  n = 0
}

export const newForm = () => ({
  inner: { n: 0 } as { n: number; extra?: number },
  spare: { gone: true } as { gone?: boolean },
  list: [0],
  tags: new Set([0]),
  table: new Map([['n', 0]]),
  date: new Date(0),
  tally: new Tally(),
  error: Object.assign(new Error('late'), { n: 0 }),
})

export type Form = ReturnType<typeof newForm>

/** Code from `Function` is not strict. */
const sloppy = (body: string) => new Function('form', body) as (form: Form) => void

function quietly(change: () => unknown): void {
  try {
    change()
  } catch {}
}

/** Each changes a new form. */
export const writers: Readonly<Record<string, (form: Form) => unknown>> = {
  'sloppy assignment': sloppy('form.inner.n++'),
  'sloppy new key': sloppy('form.inner.extra = 1'),
  'sloppy delete': sloppy('delete form.spare.gone'),
  'sloppy item': sloppy('form.list[0]++'),
  'sloppy length': sloppy('form.list.length = 0'),
  'sloppy instance': sloppy('form.tally.n++'),
  'sloppy error': sloppy('form.error.n++'),
  'Reflect.set': (form) => Reflect.set(form.inner, 'n', form.inner.n + 1),
  'Reflect.defineProperty': (form) => Reflect.defineProperty(form.inner, 'n', { value: 7 }),
  'Reflect.deleteProperty': (form) => Reflect.deleteProperty(form.spare, 'gone'),
  'caught push': (form) => quietly(() => form.list.push(1)),
  'caught add': (form) => quietly(() => form.tags.add(1)),
  'caught setTime': (form) => quietly(() => form.date.setTime(1)),
  'Set.prototype': (form) => Set.prototype.add.call(form.tags, 2),
  'Map.prototype': (form) => Map.prototype.set.call(form.table, 'n', 2),
  'Date.prototype': (form) => Date.prototype.setTime.call(form.date, 2),
  'Object.isFrozen': (form) => Object.isFrozen(form.inner) || form.inner.n++,
  'Object.isExtensible': (form) => Object.isExtensible(form.list) && form.list.push(2),
  'lodash/merge': (form) => lodashMerge({ ...form }, { inner: { n: 3 } }),
  'lodash.set': (form) => lodash.set(form, 'inner.n', 4),
  'lodash.update': (form) => lodash.update(form, 'list[0]', (n = 0) => n + 1),
  'lodash.unset': (form) => lodash.unset(form, 'spare.gone'),
  'lodash.attempt': (form) => lodash.attempt(() => form.list.push(3)),
  'ramda.tryCatch': (form) => ramda.tryCatch(() => form.list.push(4), ramda.F)(),
  'es-toolkit merge': (form) => toolkit.merge(form, { inner: { n: 5 } }),
  'es-toolkit attempt': (form) => toolkit.attempt(() => compat.set(form, 'inner.n', 6)),
}

/** Each returns a changed copy, and leaves the form alone. */
export const copiers: Readonly<Record<string, (form: Form) => Form>> = {
  immer: (form) => produce(form, (draft) => void draft.inner.n++),
  'immer with collections': (form) => produce(form, (draft) => void draft.tags.add(draft.list.push(1))),
  'lodash.cloneDeep': (form) => lodash.set(lodash.cloneDeep(form), 'inner.n', 1),
  'ramda.assocPath': (form) => ramda.assocPath(['inner', 'n'], 2, form),
  'ramda.evolve': (form) => ramda.evolve({ list: ramda.append(2) }, form),
  'es-toolkit toMerged': (form) => ({ ...form, inner: toolkit.toMerged(form.inner, { n: 3 }) }),
  structuredClone: (form) => ({ ...form, list: structuredClone(form.list).concat(3) }),
}

/** The objects that Jepsen's tests use: their specifications, and how their entries become operations. */
import { compareAndSet, kvMap, listMap, register } from '../../../protocols/library/index.js'
import type { SequentialSpec } from '../../../protocols/model/index.js'
import type { HistoryModel } from '../../wire/historyModels.js'

/** The fields of an entry that say what was done. */
interface Call {
  readonly f: unknown
  readonly value: unknown
  readonly key: unknown
}

export interface JepsenModel {
  /** @param results all results in the history */
  specFor(results: readonly unknown[]): SequentialSpec
  readonly isOfTransactions?: true
  /** @throws Error if the model has no such operation */
  operationOf(invoke: Call): object
  resultOf(ok: Call): unknown
}

export function pairOf(value: unknown, form: string): readonly [unknown, unknown] {
  if (Array.isArray(value) && value.length === 2) return value as [unknown, unknown]
  throw new Error(`the value must be ${form}.`)
}

function among(f: unknown, names: readonly string[]): string {
  if (names.includes(f as string)) return f as string
  throw new Error(`the model has no operation "${f}". It has ${names.join(', ')}.`)
}

const registerModel = (spec: SequentialSpec, names: readonly string[]): JepsenModel => ({
  specFor: () => spec,
  operationOf({ f, value }) {
    const type = among(f, names)
    if (type === 'write') return { type, value }
    if (type === 'read') {
      if (Array.isArray(value) && value[1] === null)
        throw new Error('this read names a key. Use the option independent for [key value] tuples.')
      return { type }
    }
    const [expected, next] = pairOf(value, '[expected new]')
    return { type: 'compareAndSet', expected, value: next }
  },
  resultOf: ({ f, value }) => (f === 'read' ? value : f === 'cas' ? true : undefined),
})

/**
 * One key of a store of texts. A text with which no result begins can never be read, whatever is appended. All such
 * texts are the one state `undefined`, or else each order of concurrent appends would be a state of its own.
 */
function texts(results: readonly unknown[]): SequentialSpec<unknown, { type: string; key: unknown; value?: unknown }> {
  const read = results.filter((result) => typeof result === 'string').sort()
  const ifRead = (text: string): string | undefined => {
    let [low, high] = [0, read.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (read[middle] < text) low = middle + 1
      else high = middle
    }
    return read[low]?.startsWith(text) ? text : undefined
  }
  return {
    name: 'key-value store',
    initial: '',
    apply(state, { type, value }) {
      if (type === 'get') return { state, result: state }
      if (type === 'put') return { state: value ?? '', result: undefined }
      return { state: state === undefined ? state : ifRead(`${state}${value}`), result: undefined }
    },
    keyOf: ({ key }) => key,
    accessOf: ({ type }) => (type === 'get' ? 'read' : type === 'put' ? 'write' : undefined),
  }
}

const kv: JepsenModel = {
  specFor: texts,
  operationOf({ f, key, value }) {
    const type = among(f, ['get', 'put', 'append'])
    if (key === undefined) throw new Error('the entry has no key. Add one, or use the option independent.')
    return type === 'get' ? { type, key } : { type, key, value }
  },
  resultOf: ({ f, value }) => (f === 'get' ? (value ?? '') : undefined),
}

function partsOf(value: unknown): readonly unknown[][] {
  if (Array.isArray(value) && value.every((part) => Array.isArray(part) && part.length === 3)) return value
  throw new Error('the value must be a transaction, such as [[:r 1 nil] [:append 1 2]].')
}

/** @param nothing what the specification returns where Jepsen reads nil */
const transactionModel = (spec: SequentialSpec, write: string, type: string, nothing: unknown): JepsenModel => ({
  specFor: () => spec,
  isOfTransactions: true,
  operationOf: ({ value }) =>
    partsOf(value).map(([f, key, written]) =>
      among(f, ['r', write]) === 'r' ? { type: 'get', key: String(key) } : { type, key: String(key), value: written },
    ),
  resultOf: ({ value }) => partsOf(value).map(([f, , read]) => (f === 'r' ? (read ?? nothing) : undefined)),
})

export const jepsenModels: { readonly [name in HistoryModel]: JepsenModel } = {
  register: registerModel(register(null), ['read', 'write']),
  'cas-register': registerModel(compareAndSet(null), ['read', 'write', 'cas']),
  kv,
  'rw-register': transactionModel(kvMap(), 'w', 'put', undefined),
  'list-append': transactionModel(listMap(), 'append', 'append', []),
}

/** Many objects of a model, whose entries have `[key value]` in place of the value, as jepsen.independent writes. */
export function independently({ specFor, operationOf, resultOf }: JepsenModel): JepsenModel {
  const unwrapped = ({ f, value: tuple }: Call): Call => {
    const [key, value] = pairOf(tuple, '[key value]')
    return { f, key, value }
  }
  return {
    specFor: (results) => ({ ...specFor(results), keyOf: (operation) => (operation as Call).key }),
    operationOf(invoke) {
      const call = unwrapped(invoke)
      return { key: call.key, ...operationOf(call) }
    },
    resultOf: (ok) => resultOf(unwrapped(ok)),
  }
}

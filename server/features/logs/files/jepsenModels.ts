/** The objects that Jepsen's tests use: their specifications, and how their entries become operations. */
import { compareAndSet, register } from '../../../../protocols/library/index.js'
import type { SequentialSpec } from '../../../../protocols/model/index.js'
import type { HistoryModel } from '../../../common/report/historyModels.js'
import { bisect } from '../../../common/util/collections.js'
import { nameIn } from '../formats/edn.js'
import { type BankOptions, bankChecker, type Checker, counterChecker, setChecker } from './jepsenCheckers.js'

/** The fields of an entry that say what was done. */
interface Call {
  readonly f: unknown
  readonly value: unknown
  readonly key: unknown
  /** True in an `ok` entry, whose value may be a result. */
  readonly isAnswer?: true
}

export type JepsenModel = {
  readonly isOfTransactions?: true
  /** @throws Error if the model has no such operation */
  operationOf(call: Call): object
  resultOf(ok: Call): unknown
} & (
  | {
      /** @param results all results in the history */
      specFor(results: readonly unknown[]): SequentialSpec
    }
  | { readonly checker: Checker }
)

function pairOf(value: unknown, form: string): readonly [unknown, unknown] {
  if (Array.isArray(value) && value.length === 2) return value as [unknown, unknown]
  throw new Error(`the value must be ${form}.`)
}

function among(f: unknown, names: readonly string[]): string {
  if (names.includes(f as string)) return f as string
  throw new Error(`the model has no operation "${f}". It has ${names.join(', ')}.`)
}

function given(value: unknown): unknown {
  if (value !== undefined) return value
  throw new Error('the entry has no value. Add what it writes.')
}

/** One object of the specification for each `key`. */
const keyed = (spec: SequentialSpec): SequentialSpec => ({ ...spec, keyOf: (operation) => (operation as Call).key })

const placeOf = (key: unknown) => (key === undefined ? {} : { key })

/** For an operation without an argument. Judging many objects as one would report a false violation. */
function refuseTuple({ f, key, value }: Call): void {
  if (key === undefined && Array.isArray(value) && value[1] === null)
    throw new Error(`this ${f} names a key. Use the option independent for [key value] tuples.`)
}

const registerModel = (spec: SequentialSpec, names: readonly string[]): JepsenModel => ({
  specFor: () => keyed(spec),
  operationOf({ f, key, value }) {
    const type = among(f, names)
    const place = placeOf(key)
    if (type === 'write') return { type, ...place, value: given(value) }
    if (type === 'read') {
      refuseTuple({ f, key, value })
      return { type, ...place }
    }
    const [expected, next] = pairOf(value, '[expected new]')
    return { type: 'compareAndSet', ...place, expected, value: next }
  },
  resultOf: ({ f, value }) => (f === 'read' ? (value ?? null) : f === 'cas' ? true : undefined),
})

/**
 * One key of a store of texts. A text with which no result begins can never be read, whatever is appended. All such
 * texts are the one state `undefined`, or else each order of concurrent appends would be a state of its own.
 */
function texts(results: readonly unknown[]): SequentialSpec<unknown, { type: string; key: unknown; value?: unknown }> {
  const read = results.filter((result) => typeof result === 'string').sort()
  const ifRead = (text: string): string | undefined => {
    const first = bisect(0, read.length, (at) => read[at] >= text)
    return read[first]?.startsWith(text) ? text : undefined
  }
  return {
    name: 'key-value store',
    initial: '',
    apply(state, { type, value }) {
      if (type === 'get') return { state, result: state }
      if (type === 'put') return { state: value ?? '', result: undefined }
      const isText = state !== undefined && typeof state !== 'object'
      return { state: isText ? ifRead(`${state}${value}`) : undefined, result: undefined }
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
    if (type === 'append' && typeof value !== 'string') throw new Error('the value must be the text to append.')
    return type === 'get' ? { type, key } : { type, key, value: given(value) }
  },
  resultOf: ({ f, value }) => (f === 'get' ? (value ?? '') : undefined),
}

export const isTransaction = (value: unknown): value is unknown[][] =>
  Array.isArray(value) && value.every((part) => Array.isArray(part) && part.length === 3)

function partsOf(value: unknown): readonly unknown[][] {
  if (isTransaction(value)) return value.map(([f, key, argument]) => [nameIn(f), key, argument])
  throw new Error('the value must be a transaction, such as [[:r 1 nil] [:append 1 2]].')
}

const list: SequentialSpec<readonly unknown[], { type: string; value?: unknown }> = {
  name: 'list',
  initial: [],
  apply: (state, { type, value }) =>
    type === 'read' ? { state, result: state } : { state: [...state, value], result: undefined },
  accessOf: ({ type }) => (type === 'read' ? 'read' : undefined),
  isAppend: ({ type }) => type === 'append',
}

/** @param spec of one key @param nil what a read of nil stands for */
const transactionModel = (spec: SequentialSpec, write: string, type: string, nil: unknown): JepsenModel => ({
  specFor: () => keyed(spec),
  isOfTransactions: true,
  operationOf: ({ value }) =>
    partsOf(value).map(([f, key, written]) =>
      among(f, ['r', write]) === 'r' ? { type: 'read', key } : { type, key, value: written },
    ),
  resultOf: ({ value }) => partsOf(value).map(([f, , read]) => (f === 'r' ? (read ?? nil) : undefined)),
})

/** As in Knossos, the lock has no owner: any process may release it. */
const lock: SequentialSpec<boolean, { type: string }> = {
  name: 'mutex',
  initial: false,
  apply: (isHeld, { type }) => (isHeld === (type === 'release') ? { state: !isHeld, result: true } : []),
}

const mutex: JepsenModel = {
  specFor: () => keyed(lock),
  operationOf(call) {
    refuseTuple(call)
    return { type: among(call.f, ['acquire', 'release']), ...placeOf(call.key) }
  },
  resultOf: () => true,
}

function integerOf(value: unknown, what = 'the value'): number | bigint {
  if (typeof value === 'bigint' || Number.isInteger(value)) return value as number | bigint
  throw new TypeError(`${what} must be an integer.`)
}

function elementsOf(value: unknown = null): unknown {
  if (value === null || Array.isArray(value) || value instanceof Set) return value
  throw new Error('the value must be the elements, such as #{1 2} or [1 2].')
}

function balancesOf(value: unknown): unknown {
  const balances = value ?? {}
  if (typeof balances !== 'object' || balances instanceof Set)
    throw new Error('the value must be the balances by account, such as {0 60, 1 40}.')
  for (const balance of Object.values(balances)) integerOf(balance ?? 0, 'a balance')
  return balances
}

/** @param values for each operation: validates the result of `read`, or the argument of any other */
const checkedModel = (checker: Checker, values: Record<string, (value: unknown) => unknown>): JepsenModel => ({
  checker,
  operationOf({ f, key, value, isAnswer }) {
    const type = among(f, Object.keys(values))
    if (type === 'read' && !isAnswer) refuseTuple({ f, key, value })
    return { type, ...placeOf(key), ...(type !== 'read' && { value: values[type](value) }) }
  },
  resultOf: ({ f, value }) => (f === 'read' ? values.read(value) : undefined),
})

type ModelOptions = BankOptions & { readonly initial?: unknown }

export const jepsenModels: { readonly [name in HistoryModel]: (options: ModelOptions) => JepsenModel } = {
  register: ({ initial = null }) => registerModel(register(initial), ['read', 'write']),
  'cas-register': ({ initial = null }) => registerModel(compareAndSet(initial), ['read', 'write', 'cas']),
  kv: () => kv,
  'rw-register': ({ initial = null }) => transactionModel(register(initial), 'w', 'write', null),
  'list-append': () => transactionModel(list, 'append', 'append', []),
  set: () => checkedModel(setChecker, { add: given, read: elementsOf }),
  counter: ({ initial = 0 }) =>
    checkedModel(counterChecker(BigInt(integerOf(initial, 'initial'))), { add: integerOf, read: integerOf }),
  // What a transfer moves has no bearing on the invariant.
  bank: (options) => checkedModel(bankChecker(options), { transfer: () => undefined, read: balancesOf }),
  mutex: () => mutex,
}

/** Many objects of a model, whose entries have `[key value]` in place of the value, as jepsen.independent writes. */
export function independently(model: JepsenModel): JepsenModel {
  const unwrapped = ({ f, value: tuple }: Call): Call => {
    const [key, value] = pairOf(tuple, '[key value]')
    return { f, key, value }
  }
  return {
    ...model,
    operationOf: (call) => model.operationOf(unwrapped(call)),
    resultOf: (ok) => model.resultOf(unwrapped(ok)),
  }
}

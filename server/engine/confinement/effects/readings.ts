/**
 * Caches the analyses of actions and methods, which are slow. They depend on the values of captured variables, which
 * the user may change between two checks, so each model has its own.
 */
import { getOrMake } from '../../../common/util/collections.js'
import {
  type Owner,
  type Reading,
  readAction,
  readActionWith,
  readClientCall,
  readMethod,
} from '../../code/effects/reader.js'
import { type Client, type Path, pathText } from '../../code/effects/things.js'
import type { AnyFunction } from '../../code/functions.js'
import { unguarded } from '../values/purity.js'

export class Readings {
  readonly #actions = new WeakMap<AnyFunction, Reading>()
  /** Analyses of enqueued functions, by source text: each step creates new closures. */
  readonly #general = new Map<string, Reading>()
  readonly #methods = new WeakMap<AnyFunction, Map<string, Reading>>()
  readonly #clients = new WeakMap<object, Map<AnyFunction, Reading[]>>()
  readonly #withClients = new WeakMap<Reading, WeakMap<object, Reading>>()

  constructor(readonly owner: Owner) {}

  of(action: AnyFunction, { system }: { readonly system?: unknown }, isEnqueued = false): Reading {
    const known = (isEnqueued && this.#general.get(action.toString())) || this.#actions.get(action)
    if (known) return known
    const reading = unguarded(() => readAction(action, system, this.owner))
    this.#actions.set(action, reading)
    if (isEnqueued && reading.isGeneral) this.#general.set(action.toString(), reading)
    return reading
  }

  /** @param reading result of {@link of} for the action */
  withClient(action: AnyFunction, reading: Reading, client: Client, system: unknown): Reading {
    const byClient = getOrMake(this.#withClients, reading, () => new WeakMap<object, Reading>())
    return getOrMake(byClient, client.value, () => unguarded(() => readActionWith(action, client, system)))
  }

  /** @param owner path of `holder`, the method's object, in the arguments of an action */
  ofMethod(method: AnyFunction, holder: object, owner: Path, system: unknown): Reading {
    const byOwner = getOrMake(this.#methods, method, () => new Map<string, Reading>())
    return getOrMake(byOwner, pathText(owner), () => unguarded(() => readMethod(method, holder, owner, system)))
  }

  ofClient(method: AnyFunction, client: object, isUsed: boolean, system: unknown): Reading {
    const byMethod = getOrMake(this.#clients, client, () => new Map<AnyFunction, Reading[]>())
    const byUse = getOrMake(byMethod, method, () => [])
    return (byUse[Number(isUsed)] ??= unguarded(() => readClientCall(method, client, isUsed, system)))
  }
}

/**
 * The promises, timers and requests that the code of machines has made. Their callbacks may run after the check has
 * ended, and must be guarded all the same. Async hooks slow down every promise, so they are on only as long as needed.
 */
import { createHook, executionAsyncResource } from 'node:async_hooks'
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import { hiddenField } from '../../../../protocols/model/hiddenField.js'

export class Scheduled {
  /**
   * It is unknown whether a pending promise will ever settle. So all resources share one token, which the garbage
   * collector frees together with the last of them.
   */
  readonly #tokens = hiddenField<object>()
  #token: WeakRef<object> | undefined
  readonly #registry = new FinalizationRegistry<WeakRef<object>>((token) => this.#expire(token))
  #watchers = 0
  /** The callback that runs with patches of its own, and the function that removes them. */
  #callback: { readonly id: number; readonly leave: () => void } | undefined
  readonly #creations
  readonly #callbacks = createHook({
    before: (id) => {
      if (this.#watchers === 0 && !this.#callback && this.isRunning) this.#callback = { id, leave: this.enter() }
    },
    after: (id) => {
      if (this.#callback?.id !== id) return
      this.#callback.leave()
      this.#callback = undefined
    },
  })

  /**
   * @param onCreation called for each resource that is made during {@link watch}, or while one is left
   * @param enter called before a callback, and returns what to call after it
   */
  constructor(
    onCreation: (type: string, resource: object) => void,
    readonly enter: () => () => void,
  ) {
    this.#creations = createHook({ init: (_id, type, _trigger, resource) => onCreation(type, resource) })
  }

  /** Is the callback of one of the resources running? */
  get isRunning(): boolean {
    return this.#token !== undefined && this.#tokens.get(executionAsyncResource()) !== undefined
  }

  get mayRemain(): boolean {
    return this.#token !== undefined
  }

  /** Runs synchronous work that may make resources. */
  watch<T>(work: () => T): T {
    if (this.#watchers++ === 0) {
      this.#creations.enable()
      // Handlers run many callbacks in a step, where the patches are in place anyway.
      if (!this.#callback) this.#callbacks.disable()
    }
    return withCleanup(work, () => {
      if (--this.#watchers === 0) this.#rest()
    })
  }

  add(resource: object): void {
    this.#tokens.set(resource, this.#token?.deref() ?? this.#newToken())
  }

  #newToken(): object {
    const token = {}
    this.#token = new WeakRef(token)
    this.#registry.register(token, this.#token)
    return token
  }

  #expire(token: WeakRef<object>): void {
    if (token !== this.#token) return
    this.#token = undefined
    if (this.#watchers === 0) this.#rest()
  }

  #rest(): void {
    if (this.#token) this.#callbacks.enable()
    else for (const hook of [this.#creations, this.#callbacks]) hook.disable()
  }
}

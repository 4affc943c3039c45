import { grown } from '../semantics/index.js'

/** Caches a non-negative integer for each configuration. Results that depend on the network must not be stored. */
export class ConfigurationCache {
  /** Each value plus 1; 0 if it is unknown. */
  #values = new Int32Array(1024)

  get(configuration: number): number | undefined {
    const stored = configuration < this.#values.length ? this.#values[configuration] : 0
    return stored > 0 ? stored - 1 : undefined
  }

  set(configuration: number, value: number): void {
    if (configuration >= this.#values.length) this.#values = grown(this.#values, configuration)
    this.#values[configuration] = value + 1
  }

  clear(): void {
    this.#values.fill(0)
  }
}

import { PairMemo } from './pairMemo.js'

/** Finds ids by two hashes. Unlike a `Map`, it holds no objects, so it costs the garbage collector nothing. */
export class HashIndex {
  readonly #ids = new PairMemo()

  /** The id with these hashes that `isSame` accepts. If there is none, it adds and returns `newId`. */
  idOf(a: number, b: number, newId: number, isSame: (id: number) => boolean): number {
    for (let probe = b; ; probe = (probe + 1) | 0) {
      const id = this.#ids.get(a, probe)
      if (id < 0) {
        this.#ids.add(a, probe, newId)
        return newId
      }
      if (isSame(id)) return id
    }
  }
}

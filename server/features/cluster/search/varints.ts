/** Numbers from 0 to 2³² - 1 as bytes: seven bits in each, and the highest bit if another byte follows (LEB128). */

export function writeVarints(bytes: number[], numbers: readonly number[]): void {
  for (const number of numbers) {
    let rest = number >>> 0
    for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80)
    bytes.push(rest)
  }
}

export class VarintReader {
  #at = 0

  constructor(readonly bytes: Uint8Array) {}

  get isAtEnd(): boolean {
    return this.#at >= this.bytes.length
  }

  /** @returns the 32 bits as a signed number */
  read(): number {
    const { bytes } = this
    let at = this.#at
    let byte = bytes[at++]
    let number = byte & 0x7f
    for (let shift = 7; byte > 0x7f; shift += 7) {
      byte = bytes[at++]
      number |= (byte & 0x7f) << shift
    }
    this.#at = at
    return number
  }
}

/** Numbers from 0 to 2³² - 1 as bytes: seven bits in each, and the highest bit if another byte follows (LEB128). */

export class VarintWriter {
  #bytes = new Uint8Array(256)
  length = 0

  write(number: number): void {
    if (this.length + 5 > this.#bytes.length) {
      const larger = new Uint8Array(2 * this.#bytes.length)
      larger.set(this.#bytes)
      this.#bytes = larger
    }
    const bytes = this.#bytes
    let at = this.length
    let rest = number >>> 0
    for (; rest > 0x7f; rest >>>= 7) bytes[at++] = rest | 0x80
    bytes[at++] = rest
    this.length = at
  }

  get bytes(): Uint8Array {
    return this.#bytes.subarray(0, this.length)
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

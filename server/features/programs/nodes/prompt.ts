/** A line prompt that can print output while the user is typing. */
import { clearLine, createInterface, cursorTo, type Interface } from 'node:readline'
import { printableLines } from '../../../common/wire/text/printable.js'

export class Prompt {
  readonly isTerminal = process.stdin.isTTY === true && process.stdout.isTTY === true
  #lines: Interface | undefined

  /** @param write prints on stdout */
  constructor(readonly write: (text: string) => void) {}

  /**
   * Calls `take` for each line, after the work on the line before it has ended.
   *
   * @param interrupt is called when the person presses Ctrl+C
   */
  async each(take: (line: string) => Promise<void>, interrupt: () => void): Promise<void> {
    const output = this.isTerminal ? { output: process.stdout } : {}
    // Create the readline interface only now: lines that it read before the loop began would be lost.
    const lines = createInterface({ input: process.stdin, ...output, prompt: '> ' })
    this.#lines = lines
    lines.on('SIGINT', interrupt)
    this.#ask()
    for await (const line of lines) {
      await take(line)
      this.#ask()
    }
  }

  /** Prints a line above the one that the person is typing. */
  say(line: string): void {
    if (!this.isTerminal) {
      this.write(`${printableLines(line)}\n`)
      return
    }
    clearLine(process.stdout, 0)
    cursorTo(process.stdout, 0)
    this.write(`${printableLines(line)}\n`)
    this.#lines?.prompt(true)
  }

  close(): void {
    this.#lines?.close()
    process.stdin.destroy()
  }

  #ask(): void {
    if (this.isTerminal) this.#lines?.prompt()
  }
}

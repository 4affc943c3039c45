/**
 * Keeps outdated verdicts out of code lenses. After an edit, VS Code shows the old lenses until it gets new ones, and
 * delays its request by as long as earlier responses took. So if the server is slow, placeholder lenses are returned.
 */
import type { TextDocument } from 'vscode'

/** How long to wait for the server's lenses after an edit before returning placeholders. */
const answerTimeoutMs = 50

type Text = Pick<TextDocument, 'getText'>

interface Answered<Lens> {
  readonly edits: number
  readonly lines: readonly string[]
  readonly lenses: readonly Lens[]
}

export class PromptLenses<Lens extends { readonly range: { readonly start: { readonly line: number } } }> {
  readonly #answered = new WeakMap<Text, Answered<Lens>>()
  #edits = 0

  /** @param standIn creates the placeholder for an earlier lens, at the line to which its code has moved */
  constructor(readonly standIn: (lens: Lens, line: number) => Lens) {}

  /** To be called after an edit of any cell, because a verdict also depends on other cells. */
  edited(): void {
    this.#edits++
  }

  /** @param askAgain is called when the server has answered too late */
  async of(document: Text, asked: Promise<Lens[]>, askAgain: () => void): Promise<Lens[]> {
    const [before, edits, lines] = [this.#answered.get(document), this.#edits, document.getText().split('\n')]
    const answer = asked.then((lenses) => {
      this.#answered.set(document, { edits, lines, lenses })
      return lenses
    })
    if (!before || before.edits === edits) return answer
    const inTime = await Promise.race([answer, new Promise<void>((resolve) => setTimeout(resolve, answerTimeoutMs))])
    if (inTime) return inTime
    answer.then(askAgain, () => {})
    return before.lenses.map((lens) => this.standIn(lens, moved(lens.range.start.line, before.lines, lines)))
  }
}

/**
 * Maps a line number across an edit. Lines above the first change stay; later lines shift by the change in line count.
 */
function moved(line: number, before: readonly string[], now: readonly string[]): number {
  const first = before.findIndex((text, at) => text !== now[at])
  const to = first < 0 || line < first ? line : Math.max(first, line + now.length - before.length)
  return Math.min(to, now.length - 1)
}

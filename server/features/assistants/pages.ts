/** Splits long answers into pages, because clients truncate or refuse what would flood a model's context. */
import { Refusal } from './notebooks.js'

/** Maximum length of an answer as JSON. */
export const maxAnswerCharacters = 12_000

/** Room for the fields that lead to the next page. */
const footerCharacters = 200
/** When an object is split across pages, its first field is repeated as a label if it is at most this long. */
const maxLabelCharacters = 200
/** Number of recent paginated answers that are kept. */
const maxAnswers = 20

export class Pages {
  readonly #answers = new Map<string, readonly object[]>()
  #count = 0

  /** The answer itself if it is short enough, and otherwise its first page. */
  first(answer: object): object {
    const json = JSON.stringify(answer)
    if (json.length <= maxAnswerCharacters) return answer
    const name = `a${++this.#count}`
    this.#answers.set(name, split(JSON.parse(json), maxAnswerCharacters - footerCharacters) as object[])
    this.#answers.delete(`a${this.#count - maxAnswers}`)
    return this.get(name, 1)
  }

  /** @param page from 1 @throws Refusal if there is no such page */
  get(answer: string, page: number): object {
    const pages = this.#answers.get(answer)
    if (!pages)
      throw new Refusal(
        `There is no answer "${answer}"; only the latest ${maxAnswers} are kept. Repeat the first call.`,
      )
    if (!pages[page - 1]) throw new Refusal(`The answer "${answer}" has pages 1 to ${pages.length}.`)
    const rest = `Call continue_protocol_answer with answer "${answer}" and page ${page + 1}.`
    return { ...pages[page - 1], page: `${page} of ${pages.length}`, ...(page < pages.length && { rest }) }
  }
}

const sizeOf = (value: unknown): number => JSON.stringify(value).length

/**
 * Splits a JSON value into values of the same shape. An item or a field is only split if no page could hold it.
 *
 * @param room maximum length of a part
 * @param used how much of `room` is already taken on the page of the first part
 */
function split(value: unknown, room: number, used = 0): unknown[] {
  if (sizeOf(value) <= room) return [value]
  if (typeof value === 'string') return splitText(value, room, used)
  if (typeof value !== 'object' || value === null) return [value]
  const isList = Array.isArray(value)
  const entries = Object.entries(value)
  const label = !isList && typeof entries[0]?.[1] === 'string' && sizeOf(entries[0]) <= maxLabelCharacters
  const start = entries.splice(0, label ? 1 : 0)
  const parts = [[...start]]
  let size = used + sizeOf(start)
  for (const [key, inner] of entries) {
    const keySize = isList ? 1 : sizeOf(key) + 2
    for (const [index, piece] of split(inner, room - sizeOf(start) - keySize, size - sizeOf(start)).entries()) {
      if (index > 0 || size + keySize + sizeOf(piece) > room) {
        parts.push([...start])
        size = sizeOf(start)
      }
      parts.at(-1)?.push([key, piece])
      size += keySize + sizeOf(piece)
    }
  }
  return parts
    .filter((part) => part.length > start.length)
    .map((part) => (isList ? part.map(([, item]) => item) : Object.fromEntries(part)))
}

function splitText(text: string, room: number, used: number): string[] {
  const parts = ['']
  let size = used + sizeOf('')
  for (const character of text) {
    const escapedSize = sizeOf(character) - sizeOf('')
    if (size + escapedSize > room) {
      parts.push('')
      size = sizeOf('')
    }
    parts[parts.length - 1] += character
    size += escapedSize
  }
  return parts.filter(Boolean)
}

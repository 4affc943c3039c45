/** Judges two similar names of messages: is one a typo, and which one? */
import type { MachineIndex } from '../machines/machineIndex.js'

/** Words of which the names of messages are usually made. */
const usualWords = new Set(
  `abort accept ack acquire add answer append ask begin book busy buy call cancel charge check close commit confirm
  connect data decide delete deliver denied deny done elect election entries error fail fetch finish get grant heartbeat
  hello invalidate job join leader lease leave lock message nack notify open order paid pay ping pong prepare promise
  propose publish put query read ready receive refuse reject release renew replicate reply request reserve reset response
  result retry rollback send set start stop store submit subscribe success sync task tick timeout token transfer unlock
  update value vote withdraw work write yes`
    .split(/\s+/)
    .flatMap((word) => [word, `${word.replace(/e$/, '')}ed`]),
)

const isUsual = (name: string): boolean =>
  name.split(/(?<=[a-z])(?=[A-Z])|[_.-]/).every((word) => usualWords.has(word.toLowerCase()))

/** True if `name` is more likely to be right than `other`: it is a usual word, or else the notebook has it more often. */
export function isBetterSpelt({ files }: MachineIndex, name: string, other: string): boolean {
  if (isUsual(name) !== isUsual(other)) return isUsual(name)
  const words = [...files.values()].flatMap(({ text }) => text.split(/\W+/))
  const countOf = (word: string) => words.filter((each) => each === word).length
  return countOf(name) > countOf(other)
}

const lettersOf = (name: string): string => [...new Set(name.toLowerCase().match(/\p{L}|\d+/gu))].sort().join()

/** True if names differ only in case, or by swapped or doubled letters. `ack` and `nack` differ on purpose. */
export const haveSameLetters = (name: string, other: string): boolean => lettersOf(name) === lettersOf(other)

/** Decodes the names in a zip archive. Without saying so, macOS writes them in UTF-8, and Korean Windows in CP949. */
import { isUtf8 } from 'node:buffer'
import { type Entry, getFileNameLowLevel } from 'yauzl'
import { unlessThrown } from '../../common/util/errors.js'

/** Does a flag say that the name is UTF-8, or an extra field repeat it in UTF-8? */
const isDeclared = ({ generalPurposeBitFlag, extraFields }: Entry): boolean =>
  (generalPurposeBitFlag & 0x800) !== 0 || extraFields.some(({ id }) => id === 0x7075)

/** The Hangul block of EUC-KR. In zip's default encoding, the first byte of each pair would draw a box. */
const commonSyllable = /[\xb0-\xc8][\xa1-\xfe]/
const cp949 = /^([ -~]|[\x81-\xfe][A-Za-z\x81-\xfe])+$/

export function looksKorean(entry: Entry): boolean {
  const raw = entry.fileNameRaw.toString('latin1')
  return !isDeclared(entry) && !isUtf8(entry.fileNameRaw) && cp949.test(raw) && commonSyllable.test(raw)
}

/** @param isKorean whether any entry of the archive looks Korean. A single name may be valid UTF-8 by chance. */
export function nameOf(entry: Entry, isKorean: boolean): string {
  const { generalPurposeBitFlag, fileNameRaw, extraFields } = entry
  const declared = getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false)
  if (isDeclared(entry)) return declared
  const raw = fileNameRaw.toString('latin1')
  const utf8 = isUtf8(fileNameRaw) ? fileNameRaw.toString() : ''
  const isCp949 = isKorean && cp949.test(raw) && !/\p{Script=Hangul}/u.test(utf8)
  // Some builds of Node.js lack the decoder.
  return (isCp949 && unlessThrown(() => raw.replace(/[\x81-\xfe]./g, characterOf))) || utf8 || declared
}

const range = (first: number, last: number): string[] =>
  Array.from({ length: last - first + 1 }, (_, index) => String.fromCharCode(first + index))

const fromEucKr = (raw: string): string => new TextDecoder('euc-kr').decode(Buffer.from(raw, 'latin1'))

let rareSyllables: Map<string, string> | undefined

/** Node.js decodes only EUC-KR. CP949 gives the unused pairs to all other syllables, in the order of Unicode. */
function characterOf(pair: string): string {
  if (!rareSyllables) {
    const pairs = range(0x81, 0xc8).flatMap((lead) => range(0x41, 0xfe).map((trail) => lead + trail))
    const common = new Set(fromEucKr(pairs.filter((each) => commonSyllable.test(each)).join('')))
    const unused = pairs.filter((each) => cp949.test(each) && !/[\xa1-\xfe]{2}/.test(each))
    const rare = range(0xac00, 0xd7a3).filter((syllable) => !common.has(syllable))
    rareSyllables = new Map(rare.map((syllable, index) => [unused[index], syllable]))
  }
  return rareSyllables.get(pair) ?? fromEucKr(pair)
}

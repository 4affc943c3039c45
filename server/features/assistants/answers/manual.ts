/** `look_up_protocol_manual`: sections of the manual and of the skill, and the pages about the rules of the lint. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ToolInputs } from '../tools.js'

interface Section {
  /** Page and anchor, such as `protocols#network`, or the code of a lint rule, such as `PN113`. */
  readonly id: string
  readonly title: string
  /** Level of its heading: 1 for a page. */
  readonly level: number
  /** Text up to the next heading of any level. */
  readonly text: string
}

const maxOthers = 6

/** @param root has the manual and the rules. The skill needs it, because VS Code copies a skill's folder elsewhere. */
export const lookUp = ({ about }: ToolInputs['look_up_protocol_manual'], root: string): object => ({
  ...sectionAbout(about, root),
  root,
})

function sectionAbout(about: string, root: string): object {
  const sections = sectionsIn(root)
  const wanted = about
    .trim()
    .toLowerCase()
    .replace(/^.*(?<!\bapi)\//, '')
    .replace('.md', '')
  const exact = sections.findIndex(({ id }) => id.toLowerCase() === wanted)
  if (exact >= 0) return answer(sections[exact], withParts(sections, exact), [])
  const [best, ...others] = ranked(sections, wordsOf(about))
  if (!best) return { found: false, pages: sections.filter(({ level }) => level === 1).map(({ id }) => id) }
  return answer(
    best,
    best.text,
    others.slice(0, maxOthers).map(({ id }) => id),
  )
}

function answer({ id, title }: Section, text: string, others: readonly string[]): object {
  return {
    section: id,
    title,
    text,
    ...(others.length > 0 && { others }),
  }
}

/** Text of a section with the sections inside it. */
function withParts(sections: readonly Section[], first: number): string {
  const next = sections.findIndex(({ level }, index) => index > first && level <= sections[first].level)
  return sections
    .slice(first, next < 0 ? undefined : next)
    .map(({ text }) => text)
    .join('\n\n')
}

/** By folder. Some pages of the API reference have the same file name as a guide. */
const idPrefixes = { docs: '', 'docs/api': 'api/', 'extension/rules': '', 'skills/protocol-notebook': '' }

let known: readonly Section[] | undefined

function sectionsIn(root: string): readonly Section[] {
  known ??= Object.entries(idPrefixes).flatMap(([folder, prefix]) => {
    const path = join(root, folder)
    const files = existsSync(path) ? readdirSync(path).filter((file) => file.endsWith('.md')) : []
    return files.flatMap((file) => sectionsOf(prefix + file.replace('.md', ''), readFileSync(join(path, file), 'utf8')))
  })
  return known
}

function sectionsOf(page: string, text: string): Section[] {
  const sections: { id: string; title: string; level: number; lines: string[] }[] = []
  let isCode = false
  for (const line of text.split(/\r?\n/)) {
    if (line.startsWith('```')) isCode = !isCode
    const [, marks, title] = (!isCode && /^(#{1,4}) (.*)/.exec(line)) || []
    if (marks && title) {
      const anchor = title
        .toLowerCase()
        .replace(/[^\p{L}\d _-]/gu, '')
        .replaceAll(' ', '-')
      sections.push({ id: marks.length === 1 ? page : `${page}#${anchor}`, title, level: marks.length, lines: [line] })
    } else sections.at(-1)?.lines.push(line)
  }
  return sections.map(({ lines, ...section }) => ({ ...section, text: lines.join('\n').trim() }))
}

/** Splits a text into crudely stemmed words, so that "crashes" finds "crash". */
const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).map((word) => word.replace(/(?:es|s|ed|ing)$/, '')).filter(Boolean)

/** Sections that have some of the words, the best first. Rare words and words in titles count more. */
function ranked(sections: readonly Section[], wanted: readonly string[]): Section[] {
  const texts = sections.map(({ title, text }) => ({ title: wordsOf(title), text: wordsOf(text) }))
  const weights = new Map(
    wanted.map((word) => [
      word,
      Math.log(1 + sections.length / (1 + texts.filter(({ text }) => text.includes(word)).length)),
    ]),
  )
  const scoreOf = ({ title, text }: (typeof texts)[number]) =>
    [...weights].reduce((sum, [word, weight]) => {
      const count = text.filter((each) => each === word).length
      return sum + weight * (count / (count + 2) + (title.includes(word) ? 2 : 0))
    }, 0)
  return sections
    .map((section, index) => ({ section, score: scoreOf(texts[index]) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score)
    .map(({ section }) => section)
}

/**
 * The groups of the long tests, and the files on which a part's result depends. Every file is an input unless a rule
 * here says otherwise, so a new folder is never overlooked.
 *
 * @typedef {'engines' | 'gallery' | 'release'} Group
 */
import path from 'node:path'
import { textsWithImports } from '../host/needs.mjs'

/** @returns {Group} */
export function groupOf(file) {
  if (/^test\/(bench|oracles|protocols|server\/(audits|engine|strategies|tools))\//.test(file)) return 'engines'
  return /^test\/(docs|notebooks\/(case-studies|gallery|labs|papers))\//.test(file) ? 'gallery' : 'release'
}

/** The groups that do not depend on some files, unless the code of a part's tests has the telltale word. */
const exceptions = [
  { files: /^[A-Z]+\.md$/, groups: ['engines', 'gallery', 'release'], word: /README|CHANGELOG|ARCHITECTURE/ },
  { files: /^docs\//, groups: ['engines', 'gallery'], word: /\bdocs\b/ },
  { files: /^(\.ci|\.devcontainer|\.github)\//, groups: ['engines', 'gallery'], word: /\bdocs\b/ },
  {
    files: /^(extension\/|l10n\/|package\.nls)/,
    groups: ['engines', 'gallery'],
    word: /\b(extension['/]|l10n|docs\b)/,
  },
  { files: /^(test\/)?notebooks\/renderer\//, groups: ['engines'], word: /renderer/ },
  {
    files: /^(test\/)?notebooks\/(case-studies|gallery|labs|papers)\//,
    groups: ['engines'],
    word: /case-studies|gallery|labs|papers/,
  },
]

const commentLines = /^\s*(\/\*|\/\/|\* ).*/gm

/** @param {import('./parts.mjs').Part} part @returns {(file: string) => boolean} for paths from the root */
export function inputsOf({ files, group }) {
  const code = textsWithImports(files).join('\n').replace(commentLines, '')
  const unread = exceptions.filter(({ groups, word }) => groups.includes(group) && !word.test(code))
  const isOtherTest = (file) =>
    /^test\/(?!.*fixtures).*\.test\.\w+$/.test(file) && !code.includes(path.parse(file).name)
  return (file) => files.includes(file) || !(isOtherTest(file) || unread.some((each) => each.files.test(file)))
}

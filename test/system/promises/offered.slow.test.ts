/** What the program offers is written down, and has everything that each release offered. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { longTest, test } from '../../effort.js'
import { apiLosses } from './apiLosses.js'
import { offers, writtenOffer } from './offered.js'
import { recordedText, releases, releasesSince } from './releases.js'

const read = (file: string): string => fs.readFileSync(file, 'utf8')

for (const [file, textOf] of Object.entries(offers)) {
  test(`${file} says what there is`, () => {
    assert.equal(textOf(), read(writtenOffer(file)), 'If the change is wanted, write it down with "npm run offer".')
  })
}

/** The one default that has changed on purpose, as the changelog says. It decides only what the editor shows. */
const withPresentDefaults = (text: string): string =>
  text.replace('transitionCounts: boolean, true', 'transitionCounts: boolean, false')

for (const version of releases) {
  const then = (file: string) => recordedText(version, file)

  test(`${version}: commands, options, JSON fields, exit codes, keys and settings are all there`, () => {
    const linesOf = (text: string) =>
      text.split('\n\n').flatMap((section) => {
        const [title, ...lines] = section.trim().split('\n')
        return lines.map((line) => `${title}: ${line}`)
      })
    const now = new Set(linesOf(read(writtenOffer('program.txt'))))
    const promised = linesOf(withPresentDefaults(then('program.txt')))
    assert.ok(promised.length > 100)
    assert.deepEqual(
      promised.filter((line) => !now.has(line)),
      [],
    )
  })

  const testIfLatest = version === releases.at(-1) ? test : longTest
  testIfLatest(`${version}: all names and fields of the API are there, and take what they took`, () => {
    const report = 'protocol-notebook.api.md'
    assert.deepEqual(apiLosses(then(report), read(writtenOffer(report))), [])
  })
}

for (const version of releasesSince('0.4.0-a9834776')) {
  test(`${version}: all names and fields of the drivers are there, and take what they took`, () => {
    const report = 'drivers.api.md'
    assert.deepEqual(apiLosses(recordedText(version, report), read(writtenOffer(report))), [])
  })
}

test('a name, a field and a value that are taken away are found', () => {
  const report = (code: string) => `\`\`\`ts\n${code}\n\`\`\``
  const then =
    'export const gone: number;\nexport interface Options { deep?: boolean; wide?: boolean; }\nexport type Way = "in" | "out";'
  const now = 'export interface Options { deep?: boolean; }\nexport type Way = "in";'
  const losses = apiLosses(report(then), report(now))
  assert.deepEqual(
    ['gone', 'wide', 'out'].filter((name) => !losses.some((loss) => loss.includes(name))),
    [],
  )
  assert.deepEqual(apiLosses(report(now), report(then)), [])
})

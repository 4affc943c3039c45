import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { maxAnswerCharacters, Pages } from '../../../../server/features/assistants/pages.js'
import { effort, scaledTest, test } from '../../../effort.js'

interface Answer {
  readonly file: string
  readonly checks?: readonly { readonly protocol: string; readonly holds?: readonly string[] }[]
  readonly text?: string
  readonly rest?: string
}

scaledTest('the pages of an answer stay within the limit, lose nothing, and say what they continue', async () => {
  const text = (max: number) =>
    fc.tuple(fc.constantFrom('a', '"\n', '😀', '\0'), fc.nat(max)).map(([unit, count]) => unit.repeat(count))
  const checks = fc.array(fc.array(fc.oneof(text(100), text(4000))))
  await fc.assert(
    fc.property(checks, text(15_000), (lists, text) => {
      const pages = new Pages()
      const checks = lists.map((holds, index) => ({ protocol: `P${index}`, holds }))
      const read = [pages.first({ file: 'a.md', checks, text }) as Answer]
      while (read.at(-1)?.rest) read.push(pages.get('a1', read.length + 1) as Answer)
      for (const page of read) {
        assert.ok(JSON.stringify(page).length <= maxAnswerCharacters)
        assert.equal(page.file, 'a.md')
      }
      assert.equal(read.map((page) => page.text ?? '').join(''), text)
      for (const { protocol, holds } of checks) {
        const parts = read.flatMap((page) => page.checks ?? []).filter((each) => each.protocol === protocol)
        assert.equal(parts.flatMap((each) => each.holds ?? []).join(''), holds.join(''))
      }
    }),
    { seed: 1, numRuns: effort(30, 1000) },
  )
})

test('a page that does not exist is refused with advice', () => {
  const pages = new Pages()
  for (let count = 0; count < 21; count++) pages.first({ text: 'a'.repeat(maxAnswerCharacters) })
  assert.throws(() => pages.get('a1', 2), /Repeat the first call/)
  assert.throws(() => pages.get('a2', 3), /has pages 1 to 2/)
})

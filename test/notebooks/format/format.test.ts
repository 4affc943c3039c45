import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  lineInCell,
  type NotebookCell,
  parseNotebook,
  serializeNotebook,
  warningsOf,
} from '../../../notebooks/format/index.js'

const shown = (text: string) => parseNotebook(text).cells.map(({ kind, text }) => [kind, text])
const rewrite = (text: string, edit: (cells: NotebookCell[]) => NotebookCell[]) => {
  const { cells, origin } = parseNotebook(text)
  return serializeNotebook({ cells: edit([...cells]), origin })
}
const withText = (at: number, text: string) => (cells: NotebookCell[]) =>
  cells.map((cell, index) => (index === at ? { ...cell, text } : cell))

const sample = '# Title\n\nWords.\n\n```ts protocol\nconst a = 1\n```\n\nMore.\n'

test('marked fences are code, everything else is text', () => {
  assert.deepEqual(shown(sample), [
    ['text', '# Title\n\nWords.'],
    ['code', 'const a = 1'],
    ['text', 'More.'],
  ])
  assert.deepEqual(shown('```ts\na\n```\n```protocol ts\n```\n``` typescript  protocol {x}\nb\n```'), [
    ['text', '```ts\na\n```\n```protocol ts\n```'],
    ['code', 'b'],
  ])
})

test('a cell knows the line of its text', () => {
  assert.deepEqual(
    parseNotebook(`\uFEFF\r\n${sample.replaceAll('\n', '\r\n')}`).cells.map(({ origin }) => origin?.line),
    [1, 6, 9],
  )
})

test('a fence within a list, a quotation, raw HTML or another fence is text', () => {
  for (const text of [
    '- a\n\n  ```ts protocol\n  x\n  ```\n',
    '> ```ts protocol\n> x\n> ```\n',
    '<!--\n```ts protocol\nx\n```\n-->\n',
    '````md\n```ts protocol\nx\n```\n````\n',
    '    ```ts protocol\n    x\n    ```\n',
  ]) {
    assert.deepEqual(shown(text), [['text', text.trimEnd()]], text)
  }
})

test('odd fences are code: tildes, long, indented, unclosed, empty', () => {
  assert.deepEqual(shown('~~~ts protocol\n```\n~~~'), [['code', '```']])
  assert.deepEqual(shown('`````ts protocol\n````\n`````'), [['code', '````']])
  assert.deepEqual(shown('  ```ts protocol\n  a\n    b\nc\n   ```'), [['code', 'a\n  b\nc']])
  assert.deepEqual(shown('```ts protocol\na\n\n'), [['code', 'a']])
  assert.deepEqual(shown('```ts protocol\n```'), [['code', '']])
})

test('blank files have no cells, and take their first', () => {
  for (const text of ['', '\n', '\uFEFF', ' \r\n\t\r\n']) assert.deepEqual(shown(text), [])
  const added = () => [{ kind: 'code' as const, text: 'a' }]
  assert.equal(rewrite('', added), '```ts protocol\na\n```\n')
  assert.equal(rewrite('\uFEFF', added), '\uFEFF```ts protocol\na\n```\n')
  assert.equal(rewrite('   ', added), '   \n```ts protocol\na\n```\n')
})

test('an edit changes the bytes of its cell only', () => {
  const odd =
    '\uFEFF\r\n# Title  \r\n~~~ typescript protocol  {odd}\r\na\r\n~~~~~~\t\r\nTight.\r\n\r\n\r\n\r\n```ts protocol\nlf\n```'
  assert.equal(rewrite(odd, withText(1, 'b\nc')), odd.replace('a\r\n~~~~~~\t', 'b\r\nc\r\n~~~'))
  assert.equal(rewrite(odd, withText(2, 'New.\n\nWords.')), odd.replace('Tight.', 'New.\r\n\r\nWords.'))
  assert.equal(rewrite(odd, withText(0, '# Other')), odd.replace('# Title  ', '# Other'))
})

test('the fence is longer than any in the code', () => {
  const code = 'const text = `\n```\n````\n`'
  assert.equal(
    rewrite(sample, withText(1, code)),
    sample.replace('```ts protocol\nconst a = 1\n```', `\`\`\`\`\`ts protocol\n${code}\n\`\`\`\`\``),
  )
})

test('cells are inserted, removed and moved with a blank line between them', () => {
  const insert = (cells: NotebookCell[]) => cells.toSpliced(2, 0, { kind: 'code', text: 'b' })
  assert.equal(rewrite(sample, insert), sample.replace('More.', '```ts protocol\nb\n```\n\nMore.'))
  assert.equal(
    rewrite(sample, (cells) => cells.toSpliced(1, 1)),
    '# Title\n\nWords.\n\nMore.\n',
  )
  assert.equal(
    rewrite(sample, (cells) => cells.toReversed()),
    'More.\n\n```ts protocol\nconst a = 1\n```\n\n# Title\n\nWords.\n',
  )
  assert.equal(
    rewrite('a\n```ts protocol\n```\nb', (cells) => cells.toSpliced(0, 1)),
    '```ts protocol\n```\nb',
  )
})

test('blank text cells leave nothing behind', () => {
  assert.equal(
    rewrite(sample, (cells) => cells.toSpliced(1, 0, { kind: 'text', text: ' \n' })),
    sample,
  )
  assert.equal(rewrite(sample, withText(0, '')), '```ts protocol\nconst a = 1\n```\n\nMore.\n')
})

test('what a text leaves open does not swallow the code below it', () => {
  const code = '```ts protocol\nconst a = 1\n```'
  for (const [open, closer] of [
    ['```js\nx', '```'],
    ['~~~~\nx', '~~~~'],
    ['<!-- x', '-->'],
    ['<script>\nx', '</script>'],
    ['<?php', '?>'],
    ['<![CDATA[', ']]>'],
  ] as const) {
    assert.equal(rewrite(sample, withText(0, open)), `${open}\n${closer}\n\n${code}\n\nMore.\n`)
  }
  // an HTML block ends at a blank line, so the line is all it needs
  assert.equal(rewrite(`a\n${code}\n`, withText(0, '<div>')), `<div>\n\n${code}\n`)
})

test('an unclosed cell at the end is closed when another follows', () => {
  assert.equal(
    rewrite('```ts protocol\na\n', (cells) => [...cells, { kind: 'text', text: 'b' }]),
    '```ts protocol\na\n```\n\nb\n',
  )
})

test('an indented fence that moves below a list is written anew, not into the list', () => {
  const text = 'a\n\n  ```ts protocol\n  x\n  ```\n'
  assert.equal(rewrite(text, withText(0, '- item')), '- item\n\n```ts protocol\nx\n```\n')
  assert.equal(rewrite(text, withText(0, 'b')), text.replace('a', 'b'))
})

test('a cell that changes its kind is written anew', () => {
  const turned = (at: number) => (cells: NotebookCell[]) =>
    cells.map((cell, index) =>
      index === at ? { ...cell, kind: cell.kind === 'code' ? ('text' as const) : ('code' as const) } : cell,
    )
  assert.equal(rewrite(sample, turned(1)), '# Title\n\nWords.\n\nconst a = 1\n\nMore.\n')
  assert.equal(rewrite(sample, turned(2)), sample.replace('More.', '```ts protocol\nMore.\n```'))
})

test('the mark of a cell may be in capitals, and stays as it was written', () => {
  for (const mark of ['TS protocol', 'TypeScript Protocol', 'tsx protocol', 'ts PROTOCOL {x}']) {
    const text = `\`\`\`${mark}\na\n\`\`\`\n`
    assert.deepEqual(shown(text), [['code', 'a']], mark)
    assert.equal(rewrite(text, withText(0, 'b')), text.replace('a\n', 'b\n'))
  }
  assert.deepEqual(shown('```ts protocols\na\n```'), [['text', '```ts protocols\na\n```']])
})

test('code that wants to run and is no cell is warned of, with its line', () => {
  const lines = (text: string) => warningsOf(text).map(({ line }) => line)
  const asks = 'await check(lamp)\n```\n'
  assert.deepEqual(lines(`# Lamp\n\n\`\`\`ts\n${asks}`), [2])
  assert.deepEqual(lines(`\uFEFF\`\`\`TypeScript\nimport { send } from 'protocol-notebook'\n\`\`\`\n`), [0])
  assert.deepEqual(lines(`- a list\n\n  \`\`\`ts protocol\n  ${asks.replace('\n', '\n  ')}`), [2])
  assert.deepEqual(lines(`<summary>More</summary>\n\`\`\`ts protocol\n${asks}`), [1])
  assert.deepEqual(lines(`\`\`\`text\nopen\n\n\`\`\`ts protocol\n${asks}`), [3])
  const otherDialects = [
    '{ts protocol}',
    '{ts}',
    '{.ts .protocol}',
    '{code-cell} typescript',
    'language-ts',
    'ts_protocol',
  ]
  for (const info of otherDialects) assert.deepEqual(lines(`\`\`\`${info}\n${asks}`), [0], info)
  for (const indent of ['\t', '    ']) {
    const cell = `\`\`\`ts protocol\n${asks}`.replace(/^(?=.)/gm, indent)
    for (const above of ['Text\n\n', 'Two\nlines\n', '    other code\n\n', '<div>\n<p>\n']) {
      assert.deepEqual(lines(above + cell), [2], above)
      assert.deepEqual(lines(above + cell.replace('check', 'stage')), [2], above)
      assert.deepEqual(lines(above + cell.replace('ts protocol', 'text')), [], above)
    }
  }
  for (const quiet of [
    `<!--\n\`\`\`ts protocol\n${asks}-->\n`,
    `\`\`\`\`md\n\`\`\`ts protocol\n${asks}\`\`\`\`\n`,
    `\`\`\`ts protocol\n${asks}`,
    `\`\`\`text\n${asks}`,
    '```ts\nspell.check(word) // check(it)\n```\n',
    sample,
  ]) {
    assert.deepEqual(warningsOf(quiet), [], quiet)
  }
})

test('a warning is found in its cell, although the file joins adjacent prose and drops blank prose', () => {
  const unmarked = '```ts\nawait check(p)\n```'
  const texts = ['# Title', '', unmarked, `\n\n\n${unmarked}`, 'await check(p)', `Text\n\n${unmarked}`]
  const file = serializeNotebook({ cells: texts.map((text, at) => ({ kind: at === 4 ? 'code' : 'text', text })) })
  assert.deepEqual(
    warningsOf(file).map(({ line }) => lineInCell(file, texts, line)),
    [
      { cell: 2, line: 0 },
      { cell: 3, line: 3 },
      { cell: 5, line: 2 },
    ],
  )
})

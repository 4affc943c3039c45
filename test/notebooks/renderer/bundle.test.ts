import assert from 'node:assert/strict'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'

/** A bundle of the renderer without the modules that are loaded on demand. */
async function bundled(entry: string) {
  const { outputFiles, metafile } = await build({
    entryPoints: [entry],
    external: ['*/entry.js'],
    bundle: true,
    minify: true,
    format: 'esm',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    write: false,
    metafile: true,
  })
  return { text: outputFiles[0].text, inputs: Object.keys(metafile.inputs) }
}

test('the bundle is small, complete in itself, and evaluates no text as code', async () => {
  const { text, inputs } = await bundled('notebooks/renderer/index.tsx')
  assert.ok(gzipSync(text).length < 84_000)
  assert.doesNotMatch(text, /\beval\(|new Function\b/)
  assert.match(text, /export\s*{[^}]*\bactivate\b/)
  const foreign = inputs.filter(
    (file) =>
      !/^(notebooks\/renderer|node_modules\/(preact|pluralize)|server\/common\/(util|report|wording|editor))\//.test(
        file,
      ),
  )
  assert.deepEqual(foreign, [])
})

test('so is what draws values and further reports', async () => {
  const { text } = await bundled('notebooks/renderer/further/entry.tsx')
  assert.ok(gzipSync(text).length < 84_000)
  assert.doesNotMatch(text, /\beval\(|new Function\b/)
})

test('so is what draws the explorer', async () => {
  const { text } = await bundled('notebooks/renderer/explore/entry.tsx')
  assert.ok(gzipSync(text).length < 84_000)
  assert.doesNotMatch(text, /\beval\(|new Function\b/)
})

test('so is what draws schedules', async () => {
  const { text } = await bundled('notebooks/renderer/trace/schedule/entry.tsx')
  assert.ok(gzipSync(text).length < 28_000)
  assert.doesNotMatch(text, /\beval\(|new Function\b/)
})

test('so is what draws statecharts', async () => {
  const { text } = await bundled('notebooks/renderer/chart/entry.tsx')
  assert.ok(gzipSync(text).length < 20_000)
  assert.doesNotMatch(text, /\beval\(|new Function\b/)
})

test('so is what draws maps', async () => {
  const { text } = await bundled('notebooks/renderer/explore/map/entry.tsx')
  assert.ok(gzipSync(text).length < 20_000)
  assert.doesNotMatch(text, /\beval\(|new Function\b/)
})

test('so is what draws plots', async () => {
  const { text, inputs } = await bundled('notebooks/renderer/plots/entry.tsx')
  assert.ok(gzipSync(text).length < 64_000)
  assert.doesNotMatch(text, /\beval\(|new Function\b/)
  const known =
    /^(notebooks\/renderer\/|server\/common\/(util|report|wording|editor|plots)\/|protocols\/model\/validation\/nearest\.ts$|node_modules\/(preact|pluralize|d3-[a-z-]+|internmap)\/)/
  assert.deepEqual(
    inputs.filter((file) => !known.test(file)),
    [],
  )
})

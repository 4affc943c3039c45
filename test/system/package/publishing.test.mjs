/** What the packages say about themselves. This reads dist/. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { repository } from '../../../scripts/locations.mjs'
import { compilerPackage, ownPlatform } from '../../../scripts/nativeCompiler.mjs'
import { noticesFor } from '../../../scripts/notices/notices.mjs'
import { toolFile } from '../../../scripts/tools/tools.mjs'

const read = (file) => fs.readFileSync(path.resolve(repository, file), 'utf8').replaceAll('\r\n', '\n').trim()
const notices = () => read('dist/third-party-notices.txt')

test('the notices say where the source of each package is, as the licence of elkjs demands', () => {
  const entries = notices().split(/\n\n={120}\n\n/)
  assert.deepEqual(
    entries.filter((entry) => !/^.+\nSource: https:\/\/\S+\n/.test(entry)).map((entry) => entry.slice(0, 100)),
    [],
  )
  const elk = entries.find((entry) => entry.startsWith('elkjs '))
  assert.match(elk, /Source: https:\/\/github\.com\/kieler\/elkjs\n\nCopyright .* Kiel University/)
  assert.ok(elk.includes(read('node_modules/elkjs/LICENSE.md')))
})

test("the notices hold the packages' own notices, and those of declarations and of the core's runtime", () => {
  const files = [
    ...['LICENSE.txt', 'ThirdPartyNoticeText.txt'].map((file) => `node_modules/typescript/${file}`),
    ...['LICENSE', 'NOTICE.txt'].map((file) => path.join(compilerPackage(ownPlatform), file)),
    ...['@types/node', 'undici-types', 'xstate'].map((name) => `node_modules/${name}/LICENSE`),
    ...['LICENSE', 'NOTICE'].map((file) => toolFile('development', `assemblyscript/${file}`)),
  ]
  const text = notices()
  assert.deepEqual(
    files.filter((file) => !text.includes(read(file))),
    [],
  )
})

test('the package depends on the programs of exactly that TypeScript 7 whose client it bundles', () => {
  const programsOf = (manifest) => JSON.parse(read(manifest)).optionalDependencies
  assert.deepEqual(programsOf('package.json'), programsOf('node_modules/typescript-native/package.json'))
})

test('a package without a licence file is not shipped', () => {
  assert.throws(() => noticesFor([], ['../scripts/vscode/opener']), /opener has no licence file/)
})

test("instructions and the workers' package name the present version", () => {
  const { version } = JSON.parse(read('package.json'))
  const files = ['README.md', 'docs/command-line.md', 'docs/cluster.md', 'server/cluster/deploy/kubernetes.yaml']
  for (const file of files) {
    const named = read(file).match(/(?<=protocol-notebook(-cluster-|-worker:|-))\d+\.\d+\.\d+/g)
    assert.deepEqual([...new Set(named)], [version], file)
  }
  assert.equal(JSON.parse(read('server/cluster/package.json')).version, version)
})

/**
 * Bundles what is shipped into dist/. It checks no types.
 *
 *     --production      makes the bundles small, and leaves out the source maps
 *     --watch           bundles again after each change
 *     --editor FOLDER   builds into FOLDER/dist, and leaves out the library that programs import
 *     --library         with --editor, also fills dist/, from the same bundles
 *     --platform NAME   takes the TypeScript 7 of another platform, such as win32-x64
 */
import { createHash } from 'node:crypto'
import { chmodSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { build, context } from 'esbuild'
import { copy } from './scripts/build/copy.mjs'
import { plugins } from './scripts/build/plugins.mjs'
import {
  copyTypes,
  emitDeclarations,
  entryPoints,
  typedPackages,
  writeEntryTypes,
  writeFallbackTypes,
} from './scripts/build/types.mjs'
import { importSource } from './scripts/importSource.mjs'
import { copyCompiler, ownPlatform } from './scripts/nativeCompiler.mjs'
import { noticesFor } from './scripts/notices/notices.mjs'

const root = dirname(fileURLToPath(import.meta.url))
const {
  production = false,
  watch,
  editor,
  library = !editor,
  platform,
} = parseArgs({
  options: {
    production: { type: 'boolean' },
    watch: { type: 'boolean' },
    editor: { type: 'string' },
    library: { type: 'boolean' },
    platform: { type: 'string', default: ownPlatform },
  },
}).values
const dist = join(library ? root : editor, 'dist')
// Both kinds of build may run at once.
const declarations = join(root, library ? 'out/api' : 'out/editor-api')
const isForEditor = (file) => !['api.cjs', 'run-cli.cjs'].includes(basename(file))

/** VS Code runs the bundles with its own Node.js, which is 22 in the oldest version that we support. */
const node = { platform: 'node', target: 'node22' }
/** `import.meta` has no meaning in CommonJS until we give it one. */
const cjs = {
  ...node,
  format: 'cjs',
  define: { 'import.meta.url': 'moduleUrl', 'import.meta.dirname': '__dirname', 'import.meta.filename': '__filename' },
  // a program that bundles ours as an ES module has no `__filename`, and is itself the file that a thread starts with
  banner: {
    js: "const moduleUrl = require('node:url').pathToFileURL(typeof __filename === 'string' ? __filename : (process.argv[1] ?? '')).href;",
  },
}
const esm = { ...node, format: 'esm' }
const browser = { platform: 'browser', format: 'esm', target: 'es2024', jsx: 'automatic', jsxImportSource: 'preact' }

/**
 * A kernel's flags have sized its heap by the time that it runs. With the defaults back, V8 accepts the compiled code of
 * Node's own modules, and one code cache serves every memory limit.
 */
const defaultHeapFlags =
  '--min-semi-space-size=0 --max-semi-space-size=0 --initial-old-space-size=0 --max-old-space-size=0'

/**
 * Every bundle: its file in dist/, its entry, and how it differs from the others. They find one another as siblings.
 * One that `isForeign` is nobody's to debug here, so it is always small, and starts sooner.
 * Those that start quickly are in dist/code, and dist/ has a small file that starts them: see server/quickStart.ts.
 */
const bundles = [
  { file: 'extension.cjs', entry: 'extension/extension.ts', options: { ...cjs, external: ['vscode'] } },
  { file: 'typescript-plugin.cjs', entry: 'server/typeScriptPlugin.ts', options: cjs },
  { file: 'quick-start.cjs', entry: 'server/quickStart.ts', options: cjs },
  { file: 'server.cjs', entry: 'server/main.ts', options: cjs, startsQuickly: true },
  { file: 'type-service.cjs', entry: 'server/typeServiceWorker.ts', options: cjs, startsQuickly: true },
  { file: 'chart-worker.cjs', entry: 'server/common/charts/chartWorker.ts', options: cjs, startsQuickly: true },
  { file: 'kernel.cjs', entry: 'server/kernel.ts', options: cjs, startsQuickly: true, v8Flags: defaultHeapFlags },
  { file: 'cli.cjs', entry: 'server/cli.ts', options: cjs, startsQuickly: true },
  { file: 'run-cli.cjs', entry: 'server/cli.ts', options: cjs, startsQuickly: true },
  { file: 'page.cjs', entry: 'server/frontends/terminal/exporting/page.ts', options: cjs },
  { file: 'mcp.js', entry: 'server/features/assistants/mcp.ts', options: esm, names: 'short' },
  { file: 'api.cjs', entry: 'server/api.ts', options: { ...cjs, external: ['xstate', 'xstate/*'] } },
  { file: 'drivers.cjs', entry: 'protocols/drivers/index.ts', options: { ...cjs, external: ['xstate', 'xstate/*'] } },
  {
    file: 'typescript.cjs',
    entry: 'node_modules/typescript/lib/typescript.js',
    options: { ...node, format: 'cjs' },
    names: 'short',
    startsQuickly: true,
    isForeign: true,
  },
  { file: 'renderer.js', entry: 'notebooks/renderer/index.tsx', options: browser, names: 'short' },
  { file: 'whole-renderer.js', entry: 'notebooks/renderer/index.tsx', options: browser, names: 'short' },
  ...'further checkTable chart plots scenes stage explore explore/map trace/comparison trace/conditions trace/cycle trace/options trace/schedule trace/steps'
    .split(' ')
    .map((folder) => ({
      file: `${basename(folder)}.js`,
      entry: `notebooks/renderer/${folder}/entry.tsx`,
      options: browser,
      names: 'short',
    })),
  {
    file: 'svg.js',
    entry: 'notebooks/renderer/svg/index.ts',
    options: { ...esm, jsx: 'automatic', jsxImportSource: 'preact' },
    names: 'short',
  },
].filter(({ file }) => library || isForEditor(file))

/**
 * A bundle that starts from V8's code cache does not know its folder. So the import of a fixed name becomes `require`,
 * and that of a computed name fails the build: use server/runtime/execution/bundles.ts.
 */
const withoutDynamicImports = {
  supported: { 'dynamic-import': false },
  logOverride: { 'unsupported-dynamic-import': 'error' },
}

function optionsOf({ file, entry, options, names, startsQuickly, isForeign }) {
  const isSmall = production || isForeign === true
  return {
    ...options,
    ...((startsQuickly || file === 'drivers.cjs') && withoutDynamicImports),
    entryPoints: [join(root, entry)],
    outfile: join(dist, startsQuickly ? 'code' : '', file),
    absWorkingDir: root,
    bundle: true,
    plugins,
    metafile: true,
    // ours keep their names: users send us stacks
    minifyWhitespace: isSmall,
    minifySyntax: isSmall,
    minifyIdentifiers: isSmall && names === 'short',
    sourcemap: isSmall ? false : 'linked',
    legalComments: 'none',
    logLevel: 'warning',
  }
}

/**
 * V8 keeps a script's source, with two bytes for each letter if a single one is not Latin. esbuild escapes all others,
 * except those in comments and regular expressions. The last line is for server/common/threads/bundleDigest.ts.
 */
function finishBundle(file) {
  const escaped = (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`
  const text = readFileSync(file, 'utf8').replace(/[\u0080-\uffff]/g, escaped)
  writeFileSync(file, `${text}// digest ${createHash('sha1').update(text).digest('hex')}\n`)
}

/** Node.js would end a damaged installation with exit code 1, which means a violation. */
const cliEntry = (hasLibrary) => `#!/usr/bin/env node
import { createRequire } from 'node:module'
try {
  createRequire(import.meta.url)(${hasLibrary ? "process.argv[2] === 'run' ? './run-cli.cjs' : " : ''}'./cli.cjs')
} catch (error) {
  console.error('protocol-notebook: The program cannot start: ' + String(error?.message).split('\\n')[0])
  process.exit(2)
}
`

/**
 * Writes the small files that start others, and what Node programs import. ES modules get the code of the CommonJS file, because two copies of it in one
 * program would not accept each other's protocols. VS Code starts the extension by `main`. npm's package has no
 * extension, and there old tools, which do not know `exports`, find the API by it.
 */
async function writeEntries(folder, hasLibrary) {
  const entry = (name) => join(folder, name)
  for (const { file, v8Flags } of bundles.filter(({ startsQuickly }) => startsQuickly)) {
    if (!hasLibrary && !isForEditor(file)) continue
    const flags = v8Flags ? `, '${v8Flags}'` : ''
    writeFileSync(entry(file), `require('./quick-start.cjs').quickStart(module${flags})\n`)
  }
  writeFileSync(entry('cli.js'), cliEntry(hasLibrary))
  chmodSync(entry('cli.js'), 0o755)
  const choice = "require('node:fs').existsSync(__dirname + '/extension.cjs') ? './extension.cjs' : './api.cjs'"
  writeFileSync(entry('main.cjs'), `module.exports = require(${choice})\n`)
  for (const [name, types] of Object.entries(entryPoints)) {
    if (hasLibrary) writeFileSync(entry(`${name}.js`), `export * from './${name}.cjs'\n`)
    await writeEntryTypes(entry(`${name}.d.ts`), types, declarations, production && hasLibrary)
  }
}

/** Of the bundles for a browser, npm's package needs only the one that exported pages contain. */
function writeNpmIgnore() {
  const unused = bundles.filter(({ file, options }) => options === browser && file !== 'whole-renderer.js')
  writeFileSync(join(dist, '.npmignore'), unused.map(({ file }) => `/${file}\n`).join(''))
}

/** For *Insert Snippet*. Without a prefix they stay out of the completion list, where the language server offers them. */
async function writeSnippets() {
  const { snippets } = await importSource('server/runtime/language/snippets.ts')
  const entries = snippets.map(({ name, description, body }) => [name, { description, body }])
  writeFileSync(join(dist, 'snippets.json'), JSON.stringify(Object.fromEntries(entries)))
}

// esbuild is a Go program, and would spend much of its time on collecting garbage. So would TypeScript 7.
process.env.GOGC ??= '400'
rmSync(dist, { recursive: true, force: true })
const missing = bundles.filter(({ entry }) => !existsSync(join(root, entry)))
const present = bundles.filter((bundle) => !missing.includes(bundle))
const faults = missing.map(({ file, entry }) => `dist/${file} was not built: its entry ${entry} does not exist`)
const emitted = emitDeclarations(declarations).catch((error) => faults.push(error.stdout || error.message))
if (watch) {
  for (const bundle of present) await (await context(optionsOf(bundle))).watch()
} else {
  const inputs = []
  // Each build uses all cores. Several at once need much more memory, and more CPU time.
  for (const bundle of present)
    await build(optionsOf(bundle)).then(
      ({ metafile }) => inputs.push(...Object.keys(metafile.inputs)),
      () => faults.push(`dist/${bundle.file} was not built: see above`),
    )
  if (faults.length === 0)
    for (const bundle of bundles) if (bundle.startsQuickly) finishBundle(optionsOf(bundle).outfile)
  writeFileSync(join(dist, 'third-party-notices.txt'), noticesFor(inputs, [...typedPackages, 'typescript']))
}
try {
  await emitted
  copyTypes(declarations, dist)
  writeFallbackTypes(dist)
  copyCompiler(platform, join(dist, 'compiler'))
  // Their packages look for these beside the bundle.
  copy(join(root, 'node_modules/libpg-query/wasm'), 'libpg-query.wasm', dist)
  copy(join(root, 'node_modules/lua-redis-wasm/dist'), 'redis_lua.wasm', dist)
  await writeSnippets()
  if (editor && library) cpSync(dist, join(editor, 'dist'), { recursive: true, filter: isForEditor })
  if (editor) await writeEntries(join(editor, 'dist'), false)
  if (library) await writeEntries(dist, true)
  if (library) writeNpmIgnore()
} catch (error) {
  faults.push(error.message)
}
for (const fault of faults) console.error(`esbuild.js: ${fault}`)
if (faults.length > 0) process.exitCode = 1

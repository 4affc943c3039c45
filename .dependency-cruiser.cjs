/** The imports that are allowed between folders; see docs/internals/map.md. */
const folder = (name) => `^${name}/`

/** The folders of `server`, from the bottom up. Each may import those before it. */
const layers = {
  common: ['util', 'report', 'wording', 'editor', 'threads', 'plots', 'text', 'exchange', 'charts'],
  engine: [
    'code',
    'interning',
    'confinement',
    'semantics',
    'history',
    'properties',
    'search',
    'traces',
    'following',
    'checker',
  ],
  tools: ['replay', 'explorer', 'simulator'],
  runtime: ['language', 'execution'],
  frontends: ['terminal', 'lsp'],
}
const ordered = Object.entries(layers).flatMap(([layer, names]) => names.map((name) => `server/${layer}/${name}`))
const leaves = 'server/(features|strategies|audits)'
/** The only files of the core that may import a leaf: entry points, and those that read a list of leaves. */
const wiring = [
  'server/(api|main|typeServiceWorker)',
  'server/engine/checker/(check|attempts/phases|attempts/searches|attempts/observations)',
  'server/tools/simulator/campaign/campaign',
  'server/runtime/execution/kernel/(libraries|tools)',
  'server/frontends/terminal/arguments/table',
].map((file) => `^${file}\\.ts$`)
const engines = folder('server/(engine|tools)')

/** All of ours that these folders may import. */
const only = {
  'protocols/model': [],
  'protocols/library': ['protocols/model'],
  'protocols/drivers': ['protocols', 'notebooks/format'],
  'server/common': ['protocols/model'],
  'server/(engine|tools|strategies|audits)': ['protocols/model', 'server/common', 'notebooks/format', leaves],
  'server/common/(util|report|wording|editor)': [],
  'server/runtime/language': ['server/common', 'protocols/model', 'notebooks/format'],
  // Its types are those of its user; see server/features/cluster/workers/clusterPackage.ts.
  'server/cluster': ['server/features/cluster'],
  'notebooks/format': [],
  'notebooks/renderer': ['server/common/(util|report|wording|editor|plots)'],
  extension: ['server/common/(util|report|wording|editor)', 'notebooks/format'],
}

const importsOnly = (name, from, allowed) => ({
  name: `${name}-of-${from}`,
  severity: 'error',
  from: { path: folder(from) },
  to: { path: folder('(protocols|server|notebooks|extension|test)'), pathNot: [from, ...allowed].map(folder) },
})

module.exports = {
  forbidden: [
    {
      name: 'no-circular',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-orphans',
      severity: 'error',
      from: { orphan: true, pathNot: ['\\.d\\.ts$', '^notebooks/gallery/programs/'] },
      to: {},
    },
    ...ordered.map((from, at) =>
      importsOnly('layer', from, [...ordered.slice(0, at), leaves, 'protocols', 'notebooks/format']),
    ),
    ...Object.entries(only).map(([from, allowed]) => importsOnly('imports', from, allowed)),
    {
      name: 'core-knows-no-leaf',
      severity: 'error',
      from: { pathNot: [...wiring, ...[leaves, 'server/cluster', 'test'].map(folder)] },
      to: { path: folder(leaves) },
    },
    {
      name: 'features-know-no-other',
      severity: 'error',
      from: { path: folder('server/features/([^/]+)') },
      to: { path: folder('server/features'), pathNot: folder('server/features/$1') },
    },
    {
      name: 'strategies-know-no-other',
      severity: 'error',
      from: { path: folder('server/strategies/([^/]+)') },
      to: { path: folder('server/strategies/[^/]+'), pathNot: folder('server/strategies/$1') },
    },
    {
      name: 'checks-need-no-feature',
      severity: 'error',
      from: { path: folder('server/(engine|tools|strategies|audits)') },
      to: { path: folder('server/features') },
    },
    {
      name: 'engines-run-in-kernels',
      severity: 'error',
      from: { path: folder('server/frontends') },
      to: { path: engines },
    },
    {
      name: 'engines-by-their-index',
      severity: 'error',
      // An index leads to the lists of the leaves, so a leaf that imported it would close a cycle.
      from: { path: '^(server/\\w+(?:/\\w+/|[/.]))', pathNot: folder(leaves) },
      to: {
        path: engines,
        pathNot: [
          '^$1',
          '^server/\\w+/\\w+/index\\.ts$',
          folder('server/engine/(code|interning|confinement)'),
          // Second entries, so that a check loads only the part of these engines that it needs.
          '^server/engine/(traces/writer|following/writtenSteps)\\.ts$',
        ],
      },
    },
    {
      name: 'only-semantics-looks-into-confinement',
      severity: 'error',
      from: {
        pathNot: [folder('server/engine/(confinement|semantics)'), folder('server/features/handlers'), '^test/'],
      },
      to: { path: folder('server/engine/confinement'), pathNot: '/index\\.ts$' },
    },
    ...Object.entries({
      'notebooks/renderer/trace/reading': [],
      'notebooks/renderer/trace/geometry': ['notebooks/renderer/trace/reading'],
      'notebooks/renderer/plots/charts': [],
    }).map(([from, to]) => ({
      name: `no-components-in-${from.split('/').at(-1)}`,
      severity: 'error',
      from: { path: folder(from) },
      to: { path: folder('notebooks/renderer/(trace|plots)'), pathNot: [from, ...to].map(folder) },
    })),
    {
      name: 'protocols-import-xstate-only',
      severity: 'error',
      from: { path: folder('protocols/(model|library)') },
      to: { pathNot: ['^protocols/', 'node_modules/xstate/'] },
    },
    {
      name: 'vscode-in-the-extension-only',
      severity: 'error',
      from: { pathNot: ['^extension/', '^test/'] },
      to: { path: '^vscode$' },
    },
    {
      name: 'only-code-reads-functions',
      severity: 'error',
      // These read no function: they only collect garbage, ask whether a debugger is attached, and attach one.
      from: {
        pathNot: [
          folder('server/engine/code'),
          '^server/common/threads/idleMemory',
          '^server/quickStart',
          '^test/server/engine/checker/hiddenCode\\.slow\\.test',
        ],
      },
      to: { path: '(^|node_modules/)acorn(/|$)|^(node:)?inspector(/|$)' },
    },
    {
      name: 'engines-know-no-files',
      severity: 'error',
      from: {
        path: folder('server/(engine|tools|strategies|audits)'),
        pathNot: [
          '^server/engine/(confinement/effects/(worldGuard|yarnFiles).ts$|search/(checkpoint/(checkpoint|fileFormat).ts|storage/(recordFiles|temporaryFiles).ts|core/threads.ts|core/assembly/build.mjs)$)',
          // It reads the author's code as it was loaded, and V8 forgets a script that has left no function behind.
          '^server/engine/code/browserTests.ts$',
          // It reads the author's text through source maps, to quote it as it is written.
          '^server/engine/code/originals.ts$',
          // It only recognises processes and workers.
          '^server/engine/code/graph/channels.ts$',
        ],
      },
      to: { path: '^(node:)?(fs|path|child_process|worker_threads)$|vscode-languageserver' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    exclude: { path: ['^out/', '^dist/', '^test/system/defaults/fixtures/', 'node_modules/(?!xstate|acorn/)'] },
    enhancedResolveOptions: { extensions: ['.ts', '.tsx', '.js', '.mjs', '.cjs'] },
  },
}

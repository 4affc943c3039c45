/**
 * V8's flags for the language server and its kernels. Node.js 20 optimises functions so early that this takes a third of
 * the CPU time until a first output. Later versions do not have this flag.
 */
export const editorFlags: readonly string[] = process.version.startsWith('v20.') ? ['--interrupt-budget=800000'] : []

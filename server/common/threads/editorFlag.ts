/**
 * Makes V8 optimise later in the language server and its kernels, where that would take a third of the CPU time until a
 * first output. Node.js refuses to start with a flag that it does not know, so untested versions get none.
 */
export const editorFlag: string | undefined = {
  20: '--interrupt-budget=800000',
  22: '--invocation-count-for-turbofan=30000',
}[Number.parseInt(process.versions.node, 10)]

/**
 * Yarn's Plug'n'Play replaces the functions of `fs` that take a callback with ones that begin on the next tick. The guard
 * would block them then, but too late to refuse the step. Those of `fs.promises` begin at once, or with `fs.open`.
 */
import fs from 'node:fs'

export const deferredChanges =
  `appendFile chmod chown copyFile fchmod fchown ftruncate link lutimes mkdir rename rm rmdir
  symlink truncate unlink utimes`.split(/\s+/)

const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC } = fs.constants

/** Do these arguments of `open` leave the file as it is? */
export const onlyReads = (_path: unknown, flags: unknown): boolean =>
  typeof flags === 'string' ? !/[wa+]/.test(flags) : (Number(flags) & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) === 0

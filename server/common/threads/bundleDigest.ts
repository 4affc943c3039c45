import { createHash } from 'node:crypto'

/** Identifies a bundle's content. Hashing megabytes would slow each start, so the build does it, except with `--watch`. */
export function bundleDigest(bytes: Buffer): string {
  const stamp = /\/\/ digest (\w+)\n$/.exec(bytes.subarray(-80).toString())?.[1]
  return `${bytes.length}-${stamp ?? createHash('sha1').update(bytes).digest('hex')}`
}

/** The versions of XState whose machines can be checked. This file imports nothing, so that it works with every version. */

/** Before 5.19, XState runs actions itself, without asking the scope of the actor. A check could not hold them back. */
const oldestMinor = 19

export const isSupported = (version: string): boolean => Number(/^5\.(\d+)\./.exec(version)?.[1]) >= oldestMinor

/** @param user subject of the sentence, such as the path of a file */
export const unsupported = (user: string, version: string): string =>
  `${user} uses XState ${version}, but Protocol Notebook supports only XState 5, from 5.${oldestMinor} on.`

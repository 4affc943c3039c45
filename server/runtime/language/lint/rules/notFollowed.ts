import type { Rule } from '../rule.js'

/** A part of a machine or a protocol that the editor cannot understand from its text. */
export const notFollowed: Rule = {
  code: 'PN130',
  name: 'not-followed',
  severity: 'hint',
  *find({ index }) {
    for (const { source, start, end, what, reason } of index.unfollowed) {
      const message = `The editor cannot read this (${what}): ${reason}. It offers no completions and finds no mistakes here. Checks are not affected.`
      yield { source, start, end, message }
    }
  },
}

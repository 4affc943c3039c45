/** Asks for the name of a bookmark. */

import { useState } from 'preact/hooks'
import { l10n } from '../../../server/common/wire/text/l10n.js'

/** @param onName called with the name, or with `undefined` if the user cancels */
export function BookmarkForm({ name, onName }: { name: string; onName: (name: string | undefined) => void }) {
  const [typed, type] = useState(name)
  return (
    <form
      class="pn-reach"
      onSubmit={(event) => {
        event.preventDefault()
        onName(typed)
      }}
    >
      <label>
        {l10n.t('Bookmark')}{' '}
        <input
          value={typed}
          ref={(element) => element?.focus()}
          placeholder={l10n.t('name; leave it empty to remove the bookmark')}
          onInput={({ currentTarget }) => type(currentTarget.value)}
          onKeyDown={(event) => event.key === 'Escape' && onName(undefined)}
        />
      </label>
      <button type="submit">{l10n.t('Keep')}</button>
    </form>
  )
}

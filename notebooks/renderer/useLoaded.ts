/** Loads a bundle that a first view does not need. It has its own Preact, and draws into an element of ours. */
import { useEffect, useState } from 'preact/hooks'
import { l10n } from '../../server/common/util/l10n.js'

/** The bundles that have arrived, by the functions that load them. */
const arrived = new WeakMap<object, object>()

/** @returns the bundle's functions once they are loaded, or a message if they cannot be */
export function useLoaded<Drawing extends { readonly translate: typeof l10n.use }>(
  load: () => Promise<{ drawing: Drawing }>,
): { drawing?: Drawing; fault?: string } {
  const [loaded, setLoaded] = useState(arrived.get(load) ?? {})
  useEffect(() => {
    if ('drawing' in loaded) return
    load().then(
      ({ drawing }) => {
        // The bundle has its own copy of `l10n`, too.
        drawing.translate(l10n.bundle)
        arrived.set(load, { drawing })
        setLoaded({ drawing })
      },
      (error: unknown) =>
        setLoaded({ fault: l10n.t('This view could not be loaded: {0}. Reload the window.', String(error)) }),
    )
  }, [])
  return loaded
}

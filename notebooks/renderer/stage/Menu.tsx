/** The card that opens at a node or a message: what it holds, and what the reader can do to it. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import { Icon, type IconName } from '../icons.js'
import type { Point } from '../trace/geometry/box.js'
import { moved } from '../trace/navigation/moved.js'

export interface MenuItem {
  readonly text: string
  readonly icon: IconName
  readonly note?: string | undefined
  readonly warnings?: readonly string[]
  take(): void
}

interface Props {
  readonly title: string
  readonly lines: readonly (readonly [name: string, text: string])[]
  readonly moves: readonly MenuItem[]
  readonly at: Point
  /** Size of the stage, in which it stays if it can. */
  readonly room: { readonly width: number; readonly height: number }
  /** Distance from `at`. */
  readonly asidePx: number
  /** @param isByReader false if the focus has gone elsewhere */
  readonly onClose: (isByReader: boolean) => void
}

const widthPx = 260

export function Menu({ title, lines, moves, at, room, asidePx, onClose }: Props) {
  const root = useRef<HTMLDivElement>(null)
  const buttons = () => [...root.current!.querySelectorAll('button')]
  useLayoutEffect(() => {
    const element = root.current!
    // It opens away from the other nodes, and may cover the picture beside the stage.
    const [left, right] = [at.x - asidePx - widthPx, at.x + asidePx]
    const fitsRight = right + widthPx <= element.closest('.pn-scene, .pn-tracestage')!.clientWidth
    element.style.left = `${fitsRight && (left < 0 || at.x >= room.width / 2) ? right : Math.max(0, left)}px`
    element.style.top = `${Math.max(0, Math.min(at.y - 24, room.height - element.offsetHeight))}px`
    ;(buttons()[0] ?? element).focus({ preventScroll: true })
  }, [])
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation()
    const all = buttons()
    const to = moved(event.key, all.indexOf(event.target as HTMLButtonElement), all.length - 1)
    if (event.key === 'Escape') onClose(true)
    else if (to === undefined) return
    else all[to]?.focus()
    event.preventDefault()
  }
  return (
    <div
      class="pn-menu"
      role="dialog"
      aria-label={title}
      tabIndex={-1}
      ref={root}
      style={{ width: widthPx, maxHeight: Math.max(room.height, 190) }}
      onKeyDown={onKeyDown}
      onFocusOut={({ relatedTarget }) => root.current?.contains(relatedTarget as Node) || onClose(false)}
    >
      <b>{title}</b>
      {moves.map(({ text, icon, note, warnings = [], take }) => (
        <button
          type="button"
          onClick={() => {
            take()
            onClose(true)
          }}
        >
          <Icon name={icon} size={14} />
          <span>
            {text} {note && <span class="pn-muted">{note}</span>}
            {warnings.map((warning) => (
              <span class="pn-bad"> {warning}</span>
            ))}
          </span>
        </button>
      ))}
      {lines.length > 0 && (
        <dl>
          {lines.map(([name, text]) => (
            <>
              <dt>{name}</dt>
              <dd>{text}</dd>
            </>
          ))}
        </dl>
      )}
    </div>
  )
}

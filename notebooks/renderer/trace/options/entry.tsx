/** Entry of the file that draws the options of a trace. */
import { drawingOf } from '../../Lazy.js'
import { OptionsBar, type OptionsProps } from './OptionsBar.js'

const style = `
.pn-playback { display: flex; gap: 3px; }
.pn-options .pn-others { width: 190px; }
.pn .pn-filter { margin: 0; position: relative; }
.pn-choices {
  position: absolute; z-index: 5; top: 100%; left: 0; display: flex; gap: 8px 20px; align-items: flex-start; padding: 8px 12px; margin-top: 3px; color: var(--pn-fg); max-width: 86cqw; flex-wrap: wrap;
  background: var(--vscode-editorWidget-background, var(--pn-bg)); border: 1px solid var(--vscode-editorWidget-border, var(--pn-border)); border-radius: 4px; box-shadow: 0 2px 8px var(--vscode-widget-shadow, #0005);
}
.pn fieldset { border: 0; margin: 0; padding: 0; min-width: 0; display: grid; gap: 2px; } .pn legend { padding: 0; color: var(--pn-muted); font-size: 11px; }
.pn-choices input { margin: 0; accent-color: var(--pn-focus); }
`

export const drawing = drawingOf(style, (props: OptionsProps) => <OptionsBar {...props} />)

/** Style sheet for traces. */

import { diagramStyle } from './diagram/diagramStyle.js'
import { pictureStyle } from './picture/pictureStyle.js'
import { stepStyle } from './step/stepStyle.js'

export const traceStyle = `
.pn-trace { min-width: 0; container-type: inline-size; }
.pn .pn-beside { max-width: none; }
.pn .pn-iconbutton { padding: 3px 5px; line-height: 0; background: none; color: inherit; border-color: var(--vscode-contrastBorder, transparent); }
.pn select {
  font: inherit; font-size: 12px; color: var(--vscode-dropdown-foreground, inherit); padding: 1px 2px; max-width: 100%; min-width: 0;
  background: var(--vscode-dropdown-background, var(--pn-bg)); border: 1px solid var(--vscode-dropdown-border, var(--pn-border)); border-radius: 3px;
}
.pn button[aria-pressed=true] {
  background: var(--vscode-inputOption-activeBackground, #8884); border-color: var(--vscode-inputOption-activeBorder, var(--pn-focus));
  color: var(--vscode-inputOption-activeForeground, inherit);
}
.pn .pn-link { background: none; border: 0; padding: 0; color: var(--vscode-textLink-foreground, inherit); text-decoration: underline; font-size: inherit; line-height: inherit; }
.pn .pn-link:hover:enabled { background: none; text-decoration-thickness: 2px; }
.pn-options { display: flex; flex-wrap: wrap; gap: 6px 12px; align-items: center; padding-top: 6px; font-size: 12px; color: var(--pn-muted); }
.pn-options label { display: flex; gap: 5px; align-items: center; white-space: nowrap; min-width: 0; }
.pn-options button { color: var(--pn-fg); }
.pn-keys { display: flex; flex-wrap: wrap; gap: 3px 16px; padding-top: 8px !important; font-size: 11px !important; }
.pn-keys div { display: flex; gap: 5px; } .pn-keys dd { font-size: 11px !important; color: var(--pn-muted); }
.pn-keys dt { font-size: 11px; font-family: var(--pn-code); border: 1px solid var(--pn-border); border-radius: 3px; padding: 0 4px; }
.pn-toolbar .pn-icon path { fill: currentColor; stroke-width: 1; }
.pn-toolbar .pn-icon-undo path, .pn-toolbar .pn-icon-redo path { fill: none; stroke-width: 1.6; }
.pn-isdown { text-decoration: line-through; color: var(--pn-muted); }
${diagramStyle}
${pictureStyle}${stepStyle}

.pn-details { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr)); gap: 12px 24px; }
.pn-details section { min-width: 0; } .pn-details > .pn-wide { grid-column: 1 / -1; }
.pn-scroll { overflow: auto; } .pn-scroll + .pn-scroll { margin-top: 10px; } .pn-tall { max-height: 300px; }
.pn-stops { position: relative; overflow: auto; scroll-snap-type: x mandatory; scroll-padding-left: var(--pn-fixed, 0); }
.pn-stops tr > :not(:first-child) { scroll-snap-align: start; }
.pn-stops::after { content: ''; position: absolute; top: 0; left: calc(var(--pn-end, 1px) - 1px); width: 1px; height: 1px; }
.pn-scroll tbody th { color: var(--pn-muted); white-space: nowrap; }
.pn-scroll tbody th, .pn-truth thead th:first-child { position: sticky; left: 0; background: var(--pn-bg); }
.pn-scroll tbody tr { border-bottom: 1px solid color-mix(in srgb, var(--pn-border) 50%, transparent); }
.pn-scroll thead th { color: var(--pn-fg); font-weight: 600; }
.pn-scroll thead th:first-child { position: sticky; left: 0; z-index: 1; background: var(--pn-bg); }
.pn-scroll thead th.pn-muted { color: var(--pn-muted); font-weight: 400; }
.pn-scroll td, .pn-scroll thead th { padding-left: 6px; padding-right: 6px; } .pn-state thead th:first-child { padding-left: 0; }
.pn-state td { min-width: 92px; }
.pn-constant td { color: var(--pn-muted); }
.pn .pn-code th { font-size: 12px; }
.pn-scroll td.pn-changed { background: var(--pn-changed); }
.pn-was { font-size: 11px; color: var(--pn-muted); }
.pn .pn-nowrap { white-space: nowrap; }
.pn-gone td:first-child { text-decoration: line-through; }

.pn-knowledge td { min-width: 70px; font-variant-numeric: tabular-nums; } .pn-behind { font-weight: 600; } .pn-behind .pn-was { font-weight: 400; }
.pn-truth .pn-scroll { margin-top: 4px; max-height: 340px; }
.pn-truth th:first-child { max-width: 46cqw; }
.pn-part { display: flex; gap: 5px; align-items: baseline; overflow: hidden; text-overflow: ellipsis; }
.pn .pn-part .pn-link { overflow: hidden; text-overflow: ellipsis; text-align: left; }
.pn .pn-truth .pn-link:not(:hover) { text-decoration: none; }
.pn-decides th { color: var(--pn-fg) !important; font-weight: 600; }
.pn-deciding::before { content: '▸'; }
.pn-truthvalue { display: flex; gap: 3px; align-items: center; max-width: 240px; white-space: nowrap; }
.pn-truthvalue svg { flex: none; } .pn-truthvalue span { color: var(--pn-fg); overflow: hidden; text-overflow: ellipsis; }
.pn-truth td { white-space: nowrap; max-width: 240px; overflow: hidden; text-overflow: ellipsis; }
.pn .pn-truth .pn-long, .pn .pn-long .pn-truthvalue, .pn .pn-long .pn-link { white-space: normal; overflow-wrap: anywhere; } .pn-truth td.pn-long, .pn-long .pn-truthvalue { max-width: max(240px, 34cqw); } td.pn-long { min-width: 200px; } th.pn-long { min-width: min(46cqw, 380px); }
@container (max-width: 620px) { .pn .pn-truth tbody th, .pn .pn-truth tbody th .pn-link { white-space: normal; overflow-wrap: anywhere; } }
.pn-truth td.pn-current, .pn-truth th.pn-current { background: var(--pn-selection); box-shadow: inset 2px 0 var(--pn-focus), inset -2px 0 var(--pn-focus); }
.pn-pages { padding: 4px 0 !important; }
`

/** Style sheet for walks. */
export const exploreStyle = `
.pn-explorer { container-type: inline-size; max-width: 1280px; }
/* The notes stay beside the heading, so that the next steps stay under the pointer. */
.pn .pn-explorer > .pn-headline { flex-wrap: nowrap; margin-bottom: 6px; }
.pn-explorer > .pn-headline > p { flex: 1; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.pn-reach { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; font-size: 12px; margin: 8px 0 2px; } .pn-reach select { flex: 1; }
.pn-reach input:not([type=checkbox]) {
  flex: 1; min-width: 120px; font: inherit; padding: 3px 6px; color: var(--vscode-input-foreground, inherit);
  background: var(--vscode-input-background, var(--pn-bg)); border: 1px solid var(--vscode-input-border, var(--pn-border)); border-radius: 3px;
}
.pn-reach input::placeholder { color: var(--vscode-input-placeholderForeground, var(--pn-muted)); }
.pn-reach .pn-tick { display: flex; gap: 4px; align-items: center; white-space: nowrap; } .pn-tick input { margin: 0; accent-color: var(--pn-focus); }
.pn-actionlist { border: 1px solid var(--pn-border); border-radius: 4px; max-height: 260px; overflow: auto; }
.pn-actionlist[aria-disabled=true] .pn-action { cursor: default; opacity: .6; }
.pn-grouptitle { font-size: 11px; color: var(--pn-muted); padding: 5px 8px 1px; font-weight: 600; }
.pn-action { padding: 3px 8px 4px; cursor: pointer; border-left: 3px solid transparent; display: flex; flex-direction: column; font-size: 12px; }
.pn-action .pn-muted { font-size: 11px; } .pn-action .pn-kind { margin-left: 6px; }
.pn-action[aria-selected=true] { background: var(--pn-selection); border-left-color: var(--pn-focus); }
.pn-actionlist:focus .pn-action[aria-selected=true] { outline: 1px solid var(--pn-focus); outline-offset: -1px; }
.pn-warned { color: var(--pn-bad); font-size: 11px; display: flex; gap: 4px; align-items: center; }
.pn-propertyvalues li { display: grid; grid-template-columns: 92px minmax(0, 1fr) auto; gap: 2px 8px; padding: 3px 0; font-size: 12px; border-bottom: 1px solid var(--pn-border); }
@container (max-width: 420px) { .pn-propertyvalues li { grid-template-columns: minmax(0, 1fr); } }
.pn-truthhere { display: flex; gap: 6px; white-space: nowrap; }
.pn-propertyvalues .pn-link { align-self: start; justify-self: start; }
.pn .pn-bookmarks { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; margin-top: 8px; }
.pn-branches { padding: 0; list-style: none; max-height: 300px; overflow: auto; }
.pn-branches li { font-size: 12px; display: flex; gap: 6px; align-items: baseline; } .pn-branches .pn-link { white-space: normal; text-align: left; }
.pn-branches [aria-current=step] { font-weight: 600; }
@media (forced-colors: active) { .pn-action[aria-selected=true] { outline: 2px solid Highlight; outline-offset: -2px; } }
`

/** Style sheet for playbacks. */
export const sceneStyle = `
.pn-scene { margin-top: 8px; max-width: 1300px; } .pn-scene:has(.pn-picture) { max-width: 1700px; }
.pn-scene .pn-withpicture { margin: 2px 0 4px; border-top: 0; }
.pn-scene .pn-stacked > .pn-picture { border-bottom: 0; border-top: 1px solid var(--pn-border); }
.pn-scene .pn-withpicture > section:first-child { padding: 4px 0; align-self: center; }
.pn-live progress { width: 100%; max-width: 860px; height: 6px; accent-color: var(--pn-focus); }
.pn-scene select {
  font: inherit; font-size: 12px; color: var(--vscode-dropdown-foreground, inherit); background: var(--vscode-dropdown-background, Canvas);
  border: 1px solid var(--vscode-dropdown-border, var(--pn-border)); border-radius: 3px; padding: 1px 4px; max-width: 100%;
}
.pn-scenetime { margin-left: auto; font-variant-numeric: tabular-nums; }
.pn-scenerange { width: 100%; margin: 6px 0 0; accent-color: var(--pn-focus); }
.pn .pn-scenetext { min-height: 24px; }
.pn-history { display: flex; gap: 8px; align-items: flex-start;  }
.pn .pn-history ol { display: flex; flex-wrap: wrap; gap: 4px; margin: 0; padding: 0; list-style: none; min-width: 0; }
.pn-history li { display: flex; border: 1px solid var(--pn-border); border-radius: 11px; overflow: hidden; }
.pn-history li.pn-isahead { border-style: dashed; opacity: .7; }
.pn .pn-history li button { color: inherit; background: none; border: 0; border-radius: 0; padding: 1px 7px; white-space: normal; text-align: left; }
.pn-scene .pn-withpicture > .pn-picture { max-height: 440px; }
.pn-broken { margin-top: 10px; } .pn .pn-hinted > button { margin: 8px 0; }
`

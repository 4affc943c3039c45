/**
 * The marketplace page for a package.json without `repository`. vsce makes web addresses of the page's links and
 * pictures from that field, and refuses them without it. VS Code shows no picture from inside a VSIX, and follows no
 * link into one. So pictures are left out, and links become their text.
 */
export const withoutAddresses = (page) =>
  page.replace(/^!\[[^\]]*\]\(\/[^)]*\)\s+/gm, '').replace(/\[([^\]]*)\]\(\/[^)]*\)/g, '$1')

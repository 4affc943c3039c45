/** Files that are not code, and that bundlers let code import. */

/** File extensions by kind of asset. What an `other` file exports depends on a bundler plug-in. */
export const assetExtensions = {
  style: 'css scss sass less styl stylus pcss postcss sss'.split(' '),
  url: `apng avif bmp cur gif ico jfif jpeg jpg jxl png svg tif tiff webp aac flac m4a mov mp3 mp4 ogg opus vtt wav webm
    eot otf ttf woff woff2 glb gltf lottie pdf txt webmanifest`.split(/\s+/),
  component: 'astro mdx svelte vue'.split(' '),
  other: 'csv frag glsl gql graphql html json5 po sql toml vert wasm wgsl xml yaml yml'.split(' '),
} as const

export type AssetKind = keyof typeof assetExtensions

export function assetKindOf(path: string): AssetKind | undefined {
  const extension = path.slice(path.lastIndexOf('.') + 1).toLowerCase()
  return (Object.keys(assetExtensions) as AssetKind[]).find((kind) => assetExtensions[kind].includes(extension))
}

/** Splits `./logo.svg?raw` into the file and the query, which is empty if there is none. */
export function withoutQuery(specifier: string): { readonly file: string; readonly query: string } {
  const [, file = specifier, query = ''] = /^(.+)\?([\w&=;.-]+)$/s.exec(specifier) ?? []
  return { file, query }
}

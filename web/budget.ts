import { gzipSync } from 'node:zlib'
import type { Plugin } from 'vite'

/** Fails the build if the gzipped entry chunk and its static imports exceed a size in bytes. */
export function budget(maxBytes: number): Plugin {
  return {
    name: 'budget',
    apply: 'build',
    generateBundle(_, bundle) {
      const seen = new Set<string>()
      const waiting = Object.values(bundle).flatMap((f) => (f.type === 'chunk' && f.isEntry ? [f.fileName] : []))
      let size = 0
      for (let name = waiting.pop(); name !== undefined; name = waiting.pop()) {
        const file = bundle[name]
        if (seen.has(name) || file?.type !== 'chunk') continue
        seen.add(name)
        size += gzipSync(file.code).length
        waiting.push(...file.imports)
      }
      const text = `initial JavaScript: ${(size / 1024).toFixed(1)} KiB gzipped (limit ${(maxBytes / 1024).toFixed(0)} KiB)`
      if (size > maxBytes) this.error(text)
      this.info(text)
    },
  }
}

export function formatBytes(bytes = 0): string {
  const power = Math.floor(Math.log2(Math.max(bytes, 1)) / 10)
  return power === 0 ? `${bytes} B` : `${(bytes / 1024 ** power).toFixed(1)} ${'KMGTPE'.charAt(power - 1)}iB`
}

/** Loading placeholder with an accessible label. */
export function Skeleton({ lines = 3, label }: { lines?: number; label: string }) {
  return (
    <div className="stack" role="status" aria-label={label}>
      {Array.from({ length: lines }, (_, i) => (
        <span key={i} className={`skeleton skeleton-${i % 3}`} />
      ))}
    </div>
  )
}

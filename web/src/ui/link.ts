/**
 * Returns an untrusted link target if it is an http(s) URL or a path on this origin. Browsers strip tabs and newlines
 * from URLs and treat \ as /, so backslashes, whitespace and control characters are rejected.
 */
export function safeLink(target: string | undefined): string | undefined {
  return target !== undefined && /^(?:https?:\/\/[^/]|\/(?!\/))/i.test(target) && !/[\\\p{C}\p{Z}]/u.test(target)
    ? target
    : undefined
}

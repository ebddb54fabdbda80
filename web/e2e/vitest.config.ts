import { defineConfig } from 'vitest/config'

// The Go end-to-end tests start the stack and run these: make e2e RUN=TestPage
export default defineConfig({
  test: {
    environment: 'node',
    include: ['e2e/**/*.test.ts'],
    // Longer than any single wait, with room for a busy machine.
    testTimeout: 600_000,
    hookTimeout: 180_000,
    fileParallelism: false,
    expect: { poll: { timeout: 60_000 } },
  },
})

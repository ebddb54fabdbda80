import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { budget } from './budget.ts'

// zae serve-api serves the page under this base path.
export default defineConfig({
  base: '/portal/settings/addons/',
  plugins: [react(), budget(124 * 1024)],
  build: {
    target: 'es2022',
    // The Content Security Policy forbids inline and data: assets.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    sourcemap: false,
    reportCompressedSize: true,
  },
  test: {
    environment: 'jsdom',
    include: ['src/**/*.test.{ts,tsx}'],
    setupFiles: ['src/testing/setup.ts'],
    // Loading jsdom and React costs more than most test files, so they share one worker.
    isolate: false,
    maxWorkers: 1,
    // The sign-in tests redirect, which jsdom reports as an error.
    onConsoleLog: (text) => !text.includes('Not implemented: navigation'),
    restoreMocks: true,
    unstubGlobals: true,
    // Generous timeouts keep a busy machine from failing tests.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 120_000 } },
  },
})

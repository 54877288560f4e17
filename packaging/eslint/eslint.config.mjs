// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of packaging/lint.py. It uses the copy in build/eslint, where these modules are.
import js from '@eslint/js';
import globals from 'globals';

export default [
    js.configs.recommended,
    {
        // The engine's own scripts, which run in QuickJS.
        files: ['**/*.js'],
        languageOptions: {ecmaVersion: 2022, sourceType: 'script', globals: {__e4x: 'readonly'}},
    },
    {files: ['**/*.mjs'], languageOptions: {globals: globals.nodeBuiltin}},
];

/** The entry point of the page that the service worker shows when the server cannot be reached. */
import { mount } from 'svelte';
import '../app.css';
import '../fonts/more.css';
import Offline from './Offline.svelte';

const begin = () => mount(Offline, { target: document.getElementById('app')! });
if ('toSorted' in []) begin();
else void import('$lib/browser/polyfills').then(begin);

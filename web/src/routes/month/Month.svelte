<main class="page wide">
  <h1>Tháng này</h1>
</main>
